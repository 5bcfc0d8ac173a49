using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The hosted process that the current thread belongs to. This state is static, because patched code passes no context.</summary>
internal static class Caller
{
    [ThreadStatic]
    private static int t_error;

    [ThreadStatic]
    private static bool t_isUnsimulated;

    private static ThreadControl? s_threads;

    /// <summary>The calling process; null for the simulator itself and for runtime threads.</summary>
    public static HostedProcess? Process => ThreadControl.Self is null || t_isUnsimulated ? null : s_threads?.Current;

    /// <summary>The threads of the current run; valid wherever <see cref="Process"/> is not null.</summary>
    public static ThreadControl Threads => s_threads!;

    /// <summary>The simulated errno. JIT compilation could overwrite the real errno before the framework reads it.</summary>
    public static int Error
    {
        get => t_error;
        set => t_error = value;
    }

    public static void Begin(ThreadControl threads) => s_threads = threads;

    /// <summary>Lets the simulator use the real system on the thread of a program.</summary>
    public static T Unsimulated<T>(Func<T> action)
    {
        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        ProcessStatics? statics = Process?.Statics;
        statics?.Exchange();
        (bool before, int error) = (t_isUnsimulated, t_error);
        (t_isUnsimulated, t_error) = (true, 0);
        int hashSeed = HashSeed.Exchange(0);
        try
        {
            return action();
        }
        finally
        {
            HashSeed.Exchange(hashSeed);
            (t_isUnsimulated, t_error) = (before, error);
            statics?.Exchange();
        }
    }

    /// <summary>
    /// Call it as a program. Returns a function with which <see cref="Unsimulated"/> code of this thread acts as that program again.
    /// </summary>
    public static Action<Action> CaptureProgram()
    {
        ProcessStatics statics = Process!.Statics;
        int hashSeed = HashSeed.Exchange(0);
        HashSeed.Exchange(hashSeed);
        return action =>
        {
            statics.Exchange();
            t_isUnsimulated = false;
            HashSeed.Exchange(hashSeed);
            try
            {
                action();
            }
            finally
            {
                hashSeed = HashSeed.Exchange(0);
                t_isUnsimulated = true;
                statics.Exchange();
            }
        };
    }
}
