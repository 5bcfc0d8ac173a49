// Lazy initialization in .NET draws its numbers only in the first run of a process. So a number depends on the seed, the step, its kind,
// and its position among those of that step and kind. An additional draw then changes few others.

using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The numbers of <c>Guid.NewGuid</c>, of <c>RandomNumberGenerator</c>, and of each <c>Random</c> without a seed.</summary>
/// <param name="seed">The seed of the run.</param>
/// <param name="step">Returns the number of its current step.</param>
internal sealed class InterceptedRandom(ulong seed, Func<long> step)
{
    public const string Generator = "System.Random/XoshiroImpl";
    public const string SecretGenerator = "System.Security.Cryptography.RandomNumberGeneratorImplementation, System.Security.Cryptography";

    private readonly (long Turn, ulong Count)[] _draws = new (long, ulong)[4];

    // Saved traces of Coyote depend on these values.
    private enum Kind
    {
        Guid = 14,
        Number,
        Bytes,
        Secret,
    }

    public ulong Next() => Next(Kind.Number);

    public Guid NextGuid()
    {
        Span<byte> bytes = stackalloc byte[16];
        Fill(bytes, Kind.Guid);

        // The version and the variant of a random UUID.
        bytes[6] = (byte)((bytes[6] & 0x0F) | 0x40);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes, bigEndian: true);
    }

    public void Fill(Span<byte> bytes) => Fill(bytes, Kind.Bytes);

    public unsafe void FillSecret(nint address, int length) => Fill(new Span<byte>((void*)address, length), Kind.Secret);

    private ulong Next(Kind kind)
    {
        long turn = step();
        ref (long Turn, ulong Count) last = ref _draws[kind - Kind.Guid];
        last = (turn, last.Turn == turn ? last.Count + 1 : 1);
        ulong ofStep = StableHash.Mix(StableHash.Combine(StableHash.Mix(seed), (ulong)turn));
        return StableHash.Mix(StableHash.Combine(ofStep + (ulong)kind, last.Count - 1));
    }

    private void Fill(Span<byte> bytes, Kind kind)
    {
        ulong number = 0;
        for (int i = 0; i < bytes.Length; i++)
        {
            number = i % sizeof(ulong) == 0 ? Next(kind) : number >> 8;
            bytes[i] = (byte)number;
        }
    }
}
