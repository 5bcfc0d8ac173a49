// A JsonDocument needs twelve bytes for each token, six times the size of a text such as [0,0,0]. It rents them from the shared array pool,
// which afterwards keeps an array of each size for every thread, outside any budget.

using System.Buffers;
using System.Text.Json;

namespace SimGraph.Storage.Budgets;

/// <summary>The memory that parsing a JSON text takes. Dispose it after the document, on the same thread.</summary>
internal readonly struct JsonFootprint(int length, int tokens, int longestToken) : IDisposable
{
    /// <summary>The largest command or element, with 1 MiB of booleans, has about a million.</summary>
    public const int TokensMax = 1_390_000;

    private const int TableBytesPerToken = 12;
    private const int UncountedBytesMax = 2048;
    private const int PooledBytesMax = 1024 * 1024;

    /// <summary>The document, the values made from it, and the copies of a token that error messages quote.</summary>
    public long Bytes => (2L * length) + (64L * tokens) + (8L * longestToken);

    /// <summary>Estimates a text that should hold one property value.</summary>
    public static JsonFootprint OfValue(string json) => new(json.Length, json.AsSpan().Count(','), 0);

    /// <summary>Measures a text, up to its first syntax error.</summary>
    /// <exception cref="FormatException">It has more than <see cref="TokensMax"/> tokens.</exception>
    public static JsonFootprint Of(ReadOnlySpan<byte> json)
    {
        if (json.Length <= UncountedBytesMax)
        {
            return new JsonFootprint(json.Length, json.Length / 2, 0);
        }

        (int tokens, int longest) = (0, 0);
        var reader = new Utf8JsonReader(json);
        try
        {
            for (; tokens <= TokensMax && reader.Read(); tokens++)
            {
                longest = Math.Max(longest, reader.ValueSpan.Length);
            }
        }
        catch (JsonException)
        {
            // The parser reports it.
        }

        return tokens <= TokensMax
            ? new JsonFootprint(json.Length, tokens, longest)
            : throw new FormatException($"it has more than {TokensMax} names, values and brackets: split it");
    }

    /// <summary>Takes the large arrays that the document has returned out of the pool, and leaves them to the garbage collector.</summary>
    public void Dispose()
    {
        long rented = Math.Max(length, (long)TableBytesPerToken * tokens);
        for (int size = 2 * PooledBytesMax; size / 2 < rented; size *= 2)
        {
            _ = ArrayPool<byte>.Shared.Rent(size);
        }
    }
}
