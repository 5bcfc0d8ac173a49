using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Linux.Files;

namespace SimGraph.Hosting.Guest.Files;

/// <summary>An inotify instance: watched folders, and the events that the program has yet to read.</summary>
internal sealed class FileWatcher
{
    // The default of fs.inotify.max_queued_events.
    private const int EventsMax = 16_384;
    private const int HeaderBytes = 16;

    private readonly SortedDictionary<string, (int Number, FileChanges Mask)> _watches = new(StringComparer.Ordinal);
    private readonly Queue<Change> _events = new();
    private Change? _last;
    private string? _removed;
    private int _numbers;

    public bool HasEvents => _events.Count > 0;

    /// <summary>The first watched folder, or null if there is none.</summary>
    /// <remarks>The framework may remove only the watch of a root, and close the rest when its thread reads that event.</remarks>
    public string? Folder =>
        _watches.Keys.FirstOrDefault(folder => _removed is null || !folder.StartsWith(_removed, StringComparison.Ordinal));

    public int Add(string folder, FileChanges mask)
    {
        int number = _watches.TryGetValue(folder, out (int Number, FileChanges Mask) old) ? old.Number : ++_numbers;
        _watches[folder] = (number, mask.HasFlag(FileChanges.AddToMask) ? old.Mask | mask : mask);
        return number;
    }

    public bool Remove(int number)
    {
        if (_watches.FirstOrDefault(watch => watch.Value.Number == number).Key is not { } folder)
        {
            return false;
        }

        Enqueue(new Change(number, FileChanges.WatchRemoved, 0, string.Empty));
        _removed = $"{folder}/";
        return _watches.Remove(folder);
    }

    public void Notify(string path, FileChanges what, int cookie)
    {
        if (_watches.TryGetValue(Path.GetDirectoryName(path)!, out (int Number, FileChanges Mask) watch) && (watch.Mask & what) != 0)
        {
            Enqueue(new Change(watch.Number, what, cookie, MachineFiles.Decode(Path.GetFileName(path))));
        }
    }

    /// <summary>Takes the events that fit, as <c>inotify_event</c> structures, and returns their length.</summary>
    public int Read(Span<byte> buffer)
    {
        _removed = null;
        int used = 0;
        while (_events.TryPeek(out Change? next))
        {
            int nameBytes = next.Name.Length == 0 ? 0 : ((Encoding.UTF8.GetByteCount(next.Name) / HeaderBytes) + 1) * HeaderBytes;
            if (used + HeaderBytes + nameBytes > buffer.Length)
            {
                break;
            }

            Span<byte> target = buffer.Slice(used, HeaderBytes + nameBytes);
            target.Clear();
            ReadOnlySpan<int> header = [next.Watch, (int)next.What, next.Cookie, nameBytes];
            MemoryMarshal.AsBytes(header).CopyTo(target);
            Encoding.UTF8.GetBytes(_events.Dequeue().Name, target[HeaderBytes..]);
            used += target.Length;
        }

        return used;
    }

    // Linux merges an event with an equal one at the end of the queue.
    private void Enqueue(Change change)
    {
        Change next = _events.Count < EventsMax ? change : new Change(-1, FileChanges.Overflow, 0, string.Empty);
        if (!HasEvents || next != _last)
        {
            _events.Enqueue(_last = next);
        }
    }

    private sealed record Change(int Watch, FileChanges What, int Cookie, string Name);
}
