using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Fails a search that reads too many elements or uses too much memory.</summary>
/// <param name="search">The search, for advice on its limits.</param>
/// <param name="options">The limits of one search.</param>
/// <param name="memory">The search's part of the memory that all requests share.</param>
internal sealed class SearchBudget(GraphSearch search, QueryOptions options, MemoryLease memory)
{
    /// <summary>The approximate size of a table entry for one id.</summary>
    public const int EntryBytes = 64;

    /// <summary>The size of an id in a list that doubles as it grows.</summary>
    public const int ListedIdBytes = 3 * sizeof(ulong);

    private long _read;
    private long _remembered;

    /// <summary>Charges for reading elements or adjacency entries.</summary>
    /// <exception cref="QueryLimitException">The read limit is exceeded.</exception>
    public void Read(int count = 1)
    {
        _read += count;
        if (_read > options.ReadMax)
        {
            throw new QueryLimitException($"the query reads more than {options.ReadMax} elements: {SearchAdvice.ForReads(search)}");
        }
    }

    /// <summary>Charges for memory that the search retains.</summary>
    /// <exception cref="QueryLimitException">The memory limit is exceeded.</exception>
    /// <exception cref="MemoryRefusedException">The shared memory is used up.</exception>
    public void Remember(long bytes)
    {
        _remembered += bytes;
        if (_remembered > options.MemoryMax)
        {
            throw new QueryLimitException(
                $"the query needs more than {options.MemoryMax} bytes of memory: {SearchAdvice.ForMemory(search)}");
        }

        memory.Reserve(bytes);
    }

    public void Forget(long bytes)
    {
        _remembered -= bytes;
        memory.Release(bytes);
    }

    /// <summary>Charges only the shared memory, for the spare capacity of a collection and the array that it outgrows.</summary>
    /// <exception cref="MemoryRefusedException">The shared memory is used up.</exception>
    public void ReserveSpare(long bytes) => memory.Reserve(bytes);

    public void ReleaseSpare(long bytes) => memory.Release(bytes);

    /// <summary>Estimates the memory that values occupy.</summary>
    public static long BytesOf(ReadOnlySpan<PropertyValue> values)
    {
        long bytes = EntryBytes;
        foreach (PropertyValue value in values)
        {
            bytes += EntryBytes + value.EncodedBytes;
        }

        return bytes;
    }
}
