// Garnet's default device on Linux is a native library that submits reads and writes to the kernel with libaio or io_uring, and Garnet has
// no fallback for it. This class replaces that library. Like the library, it keeps each segment in a file, and never flushes.

namespace SimGraph.Posix.Libraries;

/// <summary>One device of the library.</summary>
internal sealed class TsavoriteDevice(
    ITsavoriteProcess process, string path, bool isDirect, bool deletesFiles, ulong segmentBytes, bool isOneFile)
{
    public const string Library = "native_device";
    private const int OwnerMayReadAndWrite = 0x180, SectorBytes = 512;

    private readonly SortedDictionary<ulong, int> _segments = [];
    private readonly Queue<Request> _requests = [];
    private bool _isWoken;

    private ulong SegmentBytes => segmentBytes;

    /// <summary>The exported names, separated by spaces, with a letter for the kind of each parameter.</summary>
    public static (string Names, string Parameters, Func<NativeArguments, long> Call)[] FunctionsOf(ITsavoriteProcess process)
    {
        TsavoriteDevice Of(NativeArguments a) => process.Find(a.Int(0)) ?? throw new ArgumentException("the device is not open");
        return
        [
            ("NativeDevice_ProbeAlignment NativeDevice_sector_size", "", static _ => SectorBytes),
            ("NativeDevice_AvailableBackends", "", static _ => 3),
            ("NativeDevice_NumIoContexts", "", static _ => 1),
            ("NativeDevice_GetLastError", "", static _ => 0),
            ("NativeDevice_CreateWithBackend", "siiiili", a =>
                process.Add(new TsavoriteDevice(process, a.Text(0), a.Int(2) != 0, a.Int(3) != 0, (ulong)a[5], a.Int(6) != 0))),
            ("NativeDevice_GetSegmentSize", "l", a => (long)Of(a).SegmentBytes),
            ("NativeDevice_ReadAsync", "llpipl", a => Of(a).Submit(new(false, (ulong)a[1], a[2], a.Int(3), a[4], a[5]))),
            ("NativeDevice_WriteAsync", "lplipl", a => Of(a).Submit(new(true, (ulong)a[2], a[1], a.Int(3), a[4], a[5]))),
            ("NativeDevice_TryComplete NativeDevice_TryCompleteMine", "l", a => Of(a).Complete(seconds: 0)),
            ("NativeDevice_QueueRun", "li", a => Of(a).Complete(a.Int(1))),
            ("NativeDevice_QueueRunFor", "lii", a => Of(a).Complete(a.Int(2))),
            ("NativeDevice_WakeCompletionWorker", "l", a => Of(a).Wake()),
            ("NativeDevice_GetFileSize", "ll", a => process.LengthOf(Of(a).PathOf((ulong)a[1]))),
            ("NativeDevice_RemoveSegment", "ll", a => Of(a).CloseSegment((ulong)a[1], deletes: true)),
            ("NativeDevice_Reset", "l", a => Of(a).CloseSegments()),
            ("NativeDevice_Destroy", "l", a => process.Find(a.Int(0))?.Destroy(a.Int(0)) ?? 0),
        ];
    }

    private string PathOf(ulong segment) => isOneFile ? path : $"{path}.{segment}";

    private int Submit(Request request)
    {
        const int InputOutputError = 3;
        ulong segment = request.Address / segmentBytes;
        if (!_segments.ContainsKey(segment))
        {
            int file = process.Open(PathOf(segment), isDirect, OwnerMayReadAndWrite);
            if (file < 0)
            {
                return InputOutputError;
            }

            // Another thread may have opened the segment while this one waited for the disk.
            if (!_segments.TryAdd(segment, file))
            {
                process.Close(file);
            }
        }

        _requests.Enqueue(request);
        return 0;
    }

    /// <summary>Executes the oldest request on the calling thread, and returns how many were completed.</summary>
    private int Complete(int seconds)
    {
        if (_requests.Count == 0 && seconds > 0)
        {
            process.Wait(() => _requests.Count > 0 || _isWoken, seconds, "a request to the device");
            _isWoken = false;
        }

        if (!_requests.TryDequeue(out Request? request))
        {
            return 0;
        }

        long offset = (long)(request.Address % segmentBytes);
        int count = !_segments.TryGetValue(request.Address / segmentBytes, out int file) ? -ErrorNumber.BadDescriptor
            : request.Writes ? process.Write(file, request.Buffer, request.Count, offset)
            : process.Read(file, request.Buffer, request.Count, offset);
        process.Complete(request.Callback, request.Context, Math.Max(-count, 0), Math.Max(count, 0));
        return 1;
    }

    private int Wake()
    {
        _isWoken = true;
        return 0;
    }

    private int Destroy(int handle)
    {
        process.Remove(handle);
        return CloseSegments();
    }

    private int CloseSegments()
    {
        _segments.Keys.ToList().ForEach(segment => CloseSegment(segment, deletesFiles));
        return 0;
    }

    private int CloseSegment(ulong segment, bool deletes)
    {
        if (_segments.Remove(segment, out int file))
        {
            process.Close(file);
        }

        return deletes ? process.Delete(PathOf(segment)) : 0;
    }

    private sealed record Request(bool Writes, ulong Address, long Buffer, int Count, long Callback, long Context);
}
