using System.Runtime.CompilerServices;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Takes random numbers, and the hash codes of objects, from the seed.</summary>
internal static class RandomDetours
{
    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces("System.Guid", "NewGuid")]
    private static Guid NewGuid() => Run.Random.NextGuid();

    [Replaces(InterceptedRandom.Generator, "NextUInt64")]
    private static ulong Next() => Run.Random.Next();

    [Replaces(InterceptedRandom.Generator, "NextBytes")]
    private static void Fill(object generator, Span<byte> bytes) => Run.Random.Fill(bytes);

    [Replaces(InterceptedRandom.SecretGenerator, "GetBytes")]
    private static void FillSecret(nint address, int length) => Run.Random.FillSecret(address, length);

    // The runtime would draw the code from the real thread. This one is written to the header of the object, where the runtime finds it,
    // also after the run. The header of an object that is locked has no room for it.
    [Detour("System.Runtime.CompilerServices.RuntimeHelpers", "<GetHashCode>g__GetHashCodeWorker|")]
    private static unsafe void AssignHash(object? subject)
    {
        const int IsHash = 0x0C00_0000, ValueBits = 0x03FF_FFFF;
        if (subject is null)
        {
            return;
        }

        // The collector would take a reference to the header for one into the previous object.
        fixed (byte* fields = &Unsafe.As<StrongBox<byte>>(subject).Value)
        {
            // The continuations of runtime-async have a method table, but no Type.
            ulong hash = subject is Type or System.Reflection.Assembly ? StableHash.Of(InterceptedRun.Really(subject.ToString)!)
                : Run.Part<HashCodes>().Next(methodTable: ((nint*)fields)[-1]);
            int* header = (int*)(fields - IntPtr.Size) - 1;
            int old = *header & ~(IsHash | ValueBits);
            Interlocked.CompareExchange(ref *header, old | IsHash | ((int)(hash % ValueBits) + 1), old);
        }
    }

    // A code depends on the seed, the step, and the position among the objects of its type in that step.
    private sealed class HashCodes
    {
        private readonly Dictionary<(nint Type, ulong Seed), (long Turn, ulong Count)> _latest = [];

        public ulong Next(nint methodTable)
        {
            (long turn, ulong seed) = (Run.World.Scheduler.Turn, Run.Seed);
            ref (long Turn, ulong Count) latest =
                ref System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrAddDefault(_latest, (methodTable, seed), out _);
            latest = (turn, latest.Turn == turn ? latest.Count + 1 : 1);
            return StableHash.Mix(StableHash.Combine(StableHash.Combine(seed, (ulong)turn), latest.Count));
        }
    }
}
