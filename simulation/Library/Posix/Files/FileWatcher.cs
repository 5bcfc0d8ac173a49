using System.Runtime.InteropServices;
using System.Text;

namespace SimGraph.Posix.Files;

/// <summary>An inotify instance: watched places, and the events that the program has yet to read.</summary>
internal sealed class FileWatcher
{
    // The default of fs.inotify.max_queued_events.
    private const int EventsMax = 16_384;
    private const int HeaderBytes = 16;

    private readonly SortedDictionary<string, (int Number, InotifyMask Mask)> _watches = new(StringComparer.Ordinal);
    private readonly Queue<Change> _events = new();
    private Change? _last;
    private string? _removed;
    private string _movedFrom = string.Empty;
    private int _numbers;

    public bool HasEvents => _events.Count > 0;

    public int UnreadBytes => _events.Sum(static change => HeaderBytes + change.NameBytes);

    /// <summary>The first watched folder, or null if there is none.</summary>
    /// <remarks>The framework may remove only the watch of a root, and close the rest when its thread reads that event.</remarks>
    public string? Folder =>
        _watches.Keys.FirstOrDefault(folder => _removed is null || !folder.StartsWith(_removed, StringComparison.Ordinal));

    public bool Watches(string place) => _watches.ContainsKey(place);

    public int Add(string folder, InotifyMask mask)
    {
        int number = _watches.TryGetValue(folder, out (int Number, InotifyMask Mask) old) ? old.Number : ++_numbers;
        _watches[folder] = (number, mask.HasFlag(InotifyMask.AddToMask) ? old.Mask | mask : mask);
        return number;
    }

    public bool Remove(int number)
    {
        if (_watches.FirstOrDefault(watch => watch.Value.Number == number).Key is not { } folder)
        {
            return false;
        }

        Enqueue(new Change(number, InotifyMask.WatchRemoved, 0, string.Empty));
        _removed = $"{folder}/";
        return _watches.Remove(folder);
    }

    /// <summary>Reports a change to the watch of the folder that contains the place.</summary>
    public void Notify(string place, InotifyMask what, int cookie)
    {
        if (Path.GetDirectoryName(place) is { } folder)
        {
            Report(folder, what, cookie, MachineFiles.Decode(Path.GetFileName(place)));
        }
    }

    /// <summary>Reports a change to the watch of the place itself, which follows a rename and ends with a removal.</summary>
    public void NotifySelf(string place, InotifyMask what)
    {
        switch (what & ~InotifyMask.IsFolder)
        {
            case InotifyMask.MovedFrom:
                _movedFrom = place;
                Report(place, InotifyMask.MovedSelf);
                break;
            case InotifyMask.MovedTo:
                EndWatch(place, what);
                foreach (string old in _watches.Keys.Where(watched => MachineFiles.IsWithin(watched, _movedFrom)).ToList())
                {
                    _watches[place + old[_movedFrom.Length..]] = _watches[old];
                    _watches.Remove(old);
                }

                break;
            case InotifyMask.Deleted:
                EndWatch(place, what);
                break;
            default:
                Report(place, what);
                break;
        }
    }

    /// <summary>Takes the events that fit, as <c>inotify_event</c> structures, and returns their length.</summary>
    public int Read(Span<byte> buffer)
    {
        _removed = null;
        int used = 0;
        while (_events.TryPeek(out Change? next))
        {
            int nameBytes = next.NameBytes;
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

    private void EndWatch(string place, InotifyMask what)
    {
        // The number of links of a file is an attribute.
        Report(place, what.HasFlag(InotifyMask.IsFolder) ? InotifyMask.None : InotifyMask.Attributes);
        Report(place, InotifyMask.DeletedSelf);
        _ = _watches.TryGetValue(place, out var watch) && Remove(watch.Number);
    }

    private void Report(string watched, InotifyMask what, int cookie = 0, string name = "")
    {
        if (_watches.TryGetValue(watched, out var watch) && (watch.Mask & what & ~InotifyMask.IsFolder) != 0)
        {
            Enqueue(new Change(watch.Number, what, cookie, name));
            _ = watch.Mask.HasFlag(InotifyMask.Once) && Remove(watch.Number);
        }
    }

    // Linux merges an event with an equal one at the end of the queue.
    private void Enqueue(Change change)
    {
        Change next = _events.Count < EventsMax ? change : new Change(-1, InotifyMask.Overflow, 0, string.Empty);
        if (!HasEvents || next != _last)
        {
            _events.Enqueue(_last = next);
        }
    }

    private sealed record Change(int Watch, InotifyMask What, int Cookie, string Name)
    {
        public int NameBytes => Name.Length == 0 ? 0 : ((Encoding.UTF8.GetByteCount(Name) / HeaderBytes) + 1) * HeaderBytes;
    }
}
