// Garnet's default device on Linux is a native library that submits reads and writes to the kernel with libaio or io_uring, and Garnet has
// no fallback for it. This class replaces that library. Like the library, it keeps each segment in a file, and never flushes.

using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>One device of the library. Its handle is a descriptor, so the device ends with its process.</summary>
internal sealed unsafe class TsavoriteDevice(string path, bool isDirect, bool deletesFiles, ulong segmentBytes, bool isOneFile)
{
    public const string Library = "native_device";
    private const int OwnerMayReadAndWrite = 0x180;

    private readonly SortedDictionary<ulong, int> _segments = [];
    private readonly Queue<Request> _requests = [];
    private bool _isWoken;

    public static NativeFunction[] Functions =>
    [
        new("NativeDevice_ProbeAlignment NativeDevice_sector_size", "", static (_, ref _) => LibcFiles.SectorBytes),
        new("NativeDevice_AvailableBackends", "", static (_, ref _) => 3),
        new("NativeDevice_NumIoContexts", "", static (_, ref _) => 1),
        new("NativeDevice_GetLastError", "", static (_, ref _) => 0),
        new("NativeDevice_CreateWithBackend", "siiiili", static (a, ref _) =>
            Caller.Process!.Descriptors.Add(new TsavoriteDevice(a.Text(0), a.Int(2) != 0, a.Int(3) != 0, (ulong)a[5], a.Int(6) != 0))),
        new("NativeDevice_GetSegmentSize", "l", static (a, ref _) => (long)Of(a).SegmentBytes),
        new("NativeDevice_ReadAsync", "llpipl", static (a, ref _) => Of(a).Submit(new(false, (ulong)a[1], a[2], a.Int(3), a[4], a[5]))),
        new("NativeDevice_WriteAsync", "lplipl", static (a, ref _) => Of(a).Submit(new(true, (ulong)a[2], a[1], a.Int(3), a[4], a[5]))),
        new("NativeDevice_TryComplete NativeDevice_TryCompleteMine", "l", static (a, ref _) => Of(a).Complete(seconds: 0)),
        new("NativeDevice_QueueRun", "li", static (a, ref _) => Of(a).Complete(a.Int(1))),
        new("NativeDevice_QueueRunFor", "lii", static (a, ref _) => Of(a).Complete(a.Int(2))),
        new("NativeDevice_WakeCompletionWorker", "l", static (a, ref _) => Of(a).Wake()),
        new("NativeDevice_GetFileSize", "ll", static (a, ref _) => Of(a).LengthOf((ulong)a[1])),
        new("NativeDevice_RemoveSegment", "ll", static (a, ref _) => Of(a).CloseSegment((ulong)a[1], deletes: true)),
        new("NativeDevice_Reset", "l", static (a, ref _) => Of(a).CloseSegments()),
        new("NativeDevice_Destroy", "l", static (a, ref _) =>
            Caller.Process!.Descriptors.Remove(a.Int(0), out object? device) ? ((TsavoriteDevice)device!).CloseSegments() : 0),
    ];

    private ulong SegmentBytes => segmentBytes;

    private static TsavoriteDevice Of(NativeArguments a) =>
        Caller.Process!.Descriptors.Get<TsavoriteDevice>(a.Int(0)) ?? throw new ArgumentException("the device is not open");

    private byte[] PathOf(ulong segment) => Encoding.UTF8.GetBytes(isOneFile ? $"{path}\0" : $"{path}.{segment}\0");

    private int Submit(Request request)
    {
        const int InputOutputError = 3;
        bool real = false;
        ulong segment = request.Address / segmentBytes;
        if (!_segments.ContainsKey(segment))
        {
            fixed (byte* name = PathOf(segment))
            {
                int flags = PalOpen.ReadWrite | LibcFiles.Create | (isDirect ? LibcFiles.Direct : 0);
                int descriptor = LibcFiles.OpenFile(name, flags, OwnerMayReadAndWrite, ref real);
                if (descriptor < 0)
                {
                    return InputOutputError;
                }

                // Another thread may have opened the segment while this one waited for the disk.
                _ = _segments.TryAdd(segment, descriptor) ? 0 : FileHandlers.Close(descriptor, ref real);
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
            Caller.Threads.Wait(() => _requests.Count > 0 || _isWoken, seconds * 1000, "a request to the device");
            _isWoken = false;
        }

        if (!_requests.TryDequeue(out Request? request))
        {
            return 0;
        }

        bool real = false;
        int descriptor = _segments.GetValueOrDefault(request.Address / segmentBytes, -1);
        long offset = (long)(request.Address % segmentBytes);
        int count = descriptor < 0 ? Errno.Fail(ErrorNumber.BadDescriptor)
            : request.Writes ? FileTransferHandlers.PWrite(descriptor, (byte*)request.Buffer, request.Count, offset, ref real)
            : FileTransferHandlers.PRead(descriptor, (byte*)request.Buffer, request.Count, offset, ref real);
        ((delegate* unmanaged<long, int, long, void>)request.Callback)(request.Context, count < 0 ? Caller.Error : 0, Math.Max(count, 0));
        return 1;
    }

    private int Wake()
    {
        _isWoken = true;
        return 0;
    }

    private long LengthOf(ulong segment)
    {
        bool real = false;
        FileStatus status = default;
        fixed (byte* name = PathOf(segment))
        {
            return FileAttributeHandlers.Stat(name, &status, ref real) == 0 ? status.Size : 0;
        }
    }

    private int CloseSegments()
    {
        _segments.Keys.ToList().ForEach(segment => CloseSegment(segment, deletesFiles));
        return 0;
    }

    private int CloseSegment(ulong segment, bool deletes)
    {
        bool real = false;
        _ = _segments.Remove(segment, out int descriptor) ? FileHandlers.Close(descriptor, ref real) : 0;
        fixed (byte* name = PathOf(segment))
        {
            return deletes ? FileNameHandlers.Unlink(name, ref real) : 0;
        }
    }

    private sealed record Request(bool Writes, ulong Address, long Buffer, int Count, long Callback, long Context);
}
