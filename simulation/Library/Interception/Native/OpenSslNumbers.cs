// The length of an ECDSA signature depends on its random number, and the lengths of messages are part of a run. OpenSSL has one generator
// for the whole real process, so a callback asks the run of the calling thread. Without one, it passes the call on to that generator.
//
// Objects from outside the run draw only now and then: an RSA key when it renews its blinding, and a cached context of TLS when it is
// created. So each length of a draw has its own sequence, and each session of TLS begins new ones.

using System.Runtime.InteropServices;
using SimGraph.Posix.Libraries;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Takes the keys and signatures that OpenSSL makes in a run from the seed.</summary>
internal sealed unsafe class OpenSslNumbers
{
    private static readonly delegate* unmanaged<byte*, int, int> Original =
        OperatingSystem.IsLinux() ? OpenSslGenerator.FindOriginal() : null;

    private readonly Dictionary<int, ulong> _drawsByLength = [];
    private long _turn;
    private ulong _sessions;

    /// <summary>Is called once for the real process, outside all runs.</summary>
    public static void Install()
    {
        if (Original is not null)
        {
            OpenSslGenerator.Replace(&Fill);
        }
    }

    public void BeginSession()
    {
        _sessions++;
        _drawsByLength.Clear();
    }

    [UnmanagedCallersOnly]
    private static int Fill(byte* buffer, int length)
    {
        if (PatchedRuntime.Current is not InterceptedRun run || StaticFields.IsInSharedInitializer)
        {
            return Original(buffer, length);
        }

        run.Part<OpenSslNumbers>().Draw(run, new Span<byte>(buffer, length));
        return 1;
    }

    private void Draw(InterceptedRun run, Span<byte> bytes)
    {
        if (_turn != run.Turn)
        {
            _turn = run.Turn;
            _drawsByLength.Clear();
        }

        ulong position = ++CollectionsMarshal.GetValueRefOrAddDefault(_drawsByLength, bytes.Length, out _);
        ulong key = StableHash.Mix(run.World.Options.Seed);
        foreach (ulong part in (ReadOnlySpan<ulong>)[(ulong)_turn, _sessions, (ulong)bytes.Length, position])
        {
            key = StableHash.Mix(StableHash.Combine(key, part));
        }

        for (int index = 0; index < bytes.Length; index++)
        {
            bytes[index] = (byte)StableHash.Mix(StableHash.Combine(key, (ulong)index));
        }
    }
}
