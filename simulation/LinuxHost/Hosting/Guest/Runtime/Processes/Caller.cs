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
    /// <remarks>
    /// <para>
    /// The runtime cannot tell the simulator's code from the program's. So on such a thread, use this method for work that needs real
    /// files, or that would leave a trace in the run: loading an assembly, reflection, formatting a stack or an exception, regular
    /// expressions, JSON, hashing strings or objects, and renting buffers. Much of that happens only once per process, so a warm process
    /// and a new one would otherwise execute different runs. A dictionary of strings that is filled here must also be read here, because
    /// each program has its own hash seed.
    /// </para>
    /// <para>
    /// It is not needed between steps, after the run, inside another such call, or for plain fields, lists and arithmetic. It is wrong
    /// around anything that must be part of the run, such as a call of the program's code, a wait or a socket. To return to the program
    /// for those, use <see cref="CaptureProgram"/>.
    /// </para>
    /// <para>Only adapters call it, where control passes from a program to the simulator. The logic that they call never does.</para>
    /// </remarks>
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
    /// Call it as a program. With the result, <see cref="Unsimulated"/> code of this thread acts as that program again.
    /// </summary>
    public static CapturedProgram CaptureProgram()
    {
        ProcessStatics statics = Process!.Statics;
        int hashSeed = HashSeed.Exchange(0);
        HashSeed.Exchange(hashSeed);
        return new CapturedProgram(action =>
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
        });
    }
}
