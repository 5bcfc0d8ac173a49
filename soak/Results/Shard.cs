// Each --shard starts 2^40 seeds after the previous one, and gets the full limits of seeds and time.

using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Soak.Results;

/// <summary>One machine's part of the work.</summary>
/// <param name="Number">From 1 to <paramref name="Count"/>.</param>
/// <param name="Count">The number of machines.</param>
internal sealed record Shard(int Number, int Count)
{
    /// <summary>Each shard of a search over seeds has a range of 2^SeedBits seeds.</summary>
    public const int SeedBits = 40;

    private const int CountMax = 10_000;

    /// <summary>The distance of its seeds from those of the first shard.</summary>
    public ulong SeedOffset => (ulong)(Number - 1) << SeedBits;

    /// <summary>Parses text such as <c>3/8</c>. Null means the only shard.</summary>
    /// <exception cref="UsageException">The text is malformed.</exception>
    public static Shard Parse(string? text) =>
        text is null ? new Shard(1, 1)
        : text.Split('/') is [{ } one, { } all]
            && int.TryParse(one, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            && int.TryParse(all, NumberStyles.None, CultureInfo.InvariantCulture, out int count)
            && number >= 1 && number <= count && count <= CountMax
            ? new Shard(number, count)
            : throw new UsageException($"--shard: '{text}' is not of the form 3/8");

    /// <summary>Depends only on the name of the class, so the tests of a class stay together, and new tests move no others.</summary>
    public bool Includes(TestMethod test) => Includes(test.Class);

    /// <summary>Whether it has the class or the route with this name.</summary>
    public bool Includes(string name) =>
        BinaryPrimitives.ReadUInt32LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(name))) % Count == Number - 1;
}
