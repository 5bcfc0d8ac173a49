using System.Numerics;
using System.Text;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace KeyValueServer;

/// <summary>
/// A string key-value store in one file. Each write appends a record and returns once the record is durable. A record consists of a
/// checksum, a length, the key and the value.
/// </summary>
internal sealed class Store
{
    private const int HeaderBytes = 8;
    private readonly Dictionary<string, string> _texts = new(StringComparer.Ordinal);
    private readonly AsyncLock _writing = new();
    private readonly IFile _file;
    private readonly bool _flushes;
    private long _end;

    private Store(IFile file, bool flushes)
    {
        _file = file;
        _flushes = flushes;
    }

    /// <summary>Recovers the store from the records that an earlier process wrote.</summary>
    public static async Task<Store> ReadAsync(IFile file, bool flushes, CancellationToken cancellationToken)
    {
        var store = new Store(file, flushes);
        await store.ReadAllAsync(cancellationToken);
        return store;
    }

    /// <summary>Returns the value of a key; empty if the key was never written.</summary>
    public string Get(string key) => _texts.GetValueOrDefault(key, "");

    public async Task PutAsync(string key, string text, CancellationToken cancellationToken)
    {
        using AsyncLock.Holder turn = await _writing.EnterAsync(cancellationToken);
        byte[] record = Encode(key, text);
        await _file.WriteAsync(_end, record, cancellationToken);
        if (_flushes)
        {
            await _file.FlushAsync(cancellationToken);
        }

        _end += record.Length;
        _texts[key] = text;
    }

    private static byte[] Encode(string key, string text)
    {
        using var record = new MemoryStream();
        using var writer = new BinaryWriter(record, Encoding.UTF8);
        record.Position = HeaderBytes;
        writer.Write(key);
        writer.Write(text);
        int length = (int)record.Position - HeaderBytes;
        record.Position = 0;
        writer.Write(ChecksumOf(record.GetBuffer().AsSpan(HeaderBytes, length)));
        writer.Write(length);
        return record.ToArray();
    }

    private async Task ReadAllAsync(CancellationToken cancellationToken)
    {
        byte[] all = new byte[_file.Length];
        await _file.ReadAsync(0, all, cancellationToken);
        while (all.Length - _end >= HeaderBytes)
        {
            int start = (int)_end + HeaderBytes;
            int length = BitConverter.ToInt32(all, (int)_end + sizeof(uint));
            if (length <= 0 || length > all.Length - start
                || ChecksumOf(all.AsSpan(start, length)) != BitConverter.ToUInt32(all, (int)_end))
            {
                break;
            }

            using var record = new BinaryReader(new MemoryStream(all, start, length), Encoding.UTF8);
            _texts[record.ReadString()] = record.ReadString();
            _end = start + length;
        }

        // The rest belongs to an unacknowledged write, so drop it. The recovered records may not be durable yet, so flush them.
        await _file.SetLengthAsync(_end, cancellationToken);
        await _file.FlushAsync(cancellationToken);
    }

    private static uint ChecksumOf(ReadOnlySpan<byte> bytes)
    {
        uint checksum = uint.MaxValue;
        foreach (byte value in bytes)
        {
            checksum = BitOperations.Crc32C(checksum, value);
        }

        return checksum;
    }
}
