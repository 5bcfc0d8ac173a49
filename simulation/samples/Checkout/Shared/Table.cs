using System.Text;
using System.Text.Json;

namespace Checkout;

/// <summary>Stands in for a database: a file of JSON lines, in which the last line with a key is that key's row.</summary>
internal sealed class Table<TKey, TRow>(string path) where TKey : notnull
{
    private readonly Lock _lock = new();

    private Dictionary<TKey, TRow> Rows => field ??= Load();

    /// <summary>Stores a row durably, and returns whether its key is new.</summary>
    public bool Put(TKey key, TRow row)
    {
        lock (_lock)
        {
            // A known row is written too, because a process that crashed may not have flushed it.
            bool isNew = !Rows.ContainsKey(key);

            // Unlike FileStream.Flush, a write with WriteThrough throws if the disk fails to flush.
            using var file = new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.Read, 0, FileOptions.WriteThrough);
            file.Write(Encoding.UTF8.GetBytes($"\n{JsonSerializer.Serialize(KeyValuePair.Create(key, row))}\n"));
            Rows[key] = row;
            return isNew;
        }
    }

    public TRow[] ToArray()
    {
        lock (_lock)
        {
            return [.. Rows.Values];
        }
    }

    private Dictionary<TKey, TRow> Load()
    {
        Dictionary<TKey, TRow> rows = [];
        using var file = new StreamReader(new FileStream(path, FileMode.OpenOrCreate));
        foreach (string line in file.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            try
            {
                (TKey key, TRow row) = JsonSerializer.Deserialize<KeyValuePair<TKey, TRow>>(line);
                rows[key] = row;
            }
            catch (JsonException)
            {
                // This write was interrupted, so it was never acknowledged. Its line breaks separate it from the other rows.
            }
        }

        return rows;
    }
}
