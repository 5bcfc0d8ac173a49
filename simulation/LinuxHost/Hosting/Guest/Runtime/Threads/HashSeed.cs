using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>The number that <see cref="HashSeedStubs"/> combines with the seeds of string hashing and of <see cref="HashCode"/>.</summary>
internal static unsafe class HashSeed
{
    private static readonly delegate*<ref int> Current = (delegate*<ref int>)(typeof(object).Assembly.GetType(HashSeedStubs.FullName)
        ?.GetMethod(HashSeedStubs.Current)!.MethodHandle.GetFunctionPointer() ?? 0);

    /// <summary>Sets the number of the calling thread, which is zero for the simulator. Returns the previous one.</summary>
    public static int Exchange(int seed) => Current is null ? 0 : Interlocked.Exchange(ref Current(), seed);
}
