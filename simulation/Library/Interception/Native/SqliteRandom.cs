// SQLite has one generator for the whole real process, which all runs and tests use at once. It draws the salts of journals, the names of
// temporary files, the IDs of rows after the largest one, and the results of random().
//
// It asks the default VFS for a key whenever the first word of its state is zero, and that VFS gets a pointer into the state. So this
// callback clears the word each time. Every draw then takes a key of its own: from the seed in a run, and a secret one outside.
// That is slow, so the last secret key stays while no run uses SQLite.

using System.Runtime.InteropServices;
using System.Security.Cryptography;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Takes the random numbers of SQLite from the seed. That needs the generator of SQLite 3.40 or later.</summary>
internal sealed unsafe class SqliteRandom : IDisposable
{
    private const int KeyBytes = 44;

    // The runs that use SQLite. Like the generator, this belongs to the real process.
    private static int _runs;

    public SqliteRandom() => Interlocked.Increment(ref _runs);

    /// <summary>The method <c>xRandomness</c> of a VFS.</summary>
    public static nint Method => (nint)(delegate* unmanaged<nint, int, byte*, int>)&Fill;

    // The state of ChaCha20 begins with this text, and the key follows it.
    private static ReadOnlySpan<byte> Start => "expand 32-byte k"u8;

    /// <summary>Makes the generator ask for a key at each draw, until this run is over.</summary>
    public static void Begin(InterceptedRun run, SqliteLibrary library)
    {
        _ = run.Part<SqliteRandom>();
        library.Call("sqlite3_randomness");
    }

    public void Dispose() => Interlocked.Decrement(ref _runs);

    // SQLite holds the mutex of the generator meanwhile.
    [UnmanagedCallersOnly]
    private static int Fill(nint vfs, int count, byte* key)
    {
        bool isOfGenerator = count == KeyBytes && new Span<byte>(key - Start.Length, Start.Length).SequenceEqual(Start);
        if (isOfGenerator && PatchedRuntime.Current is InterceptedRun run)
        {
            run.Random.Fill(new Span<byte>(key, count));
        }
        else
        {
            using var real = new RealScope();
            RandomNumberGenerator.Fill(new Span<byte>(key, count));
        }

        if (isOfGenerator && Volatile.Read(ref _runs) > 0)
        {
            *(int*)(key - Start.Length) = 0;
        }

        return count;
    }
}
