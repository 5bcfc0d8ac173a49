using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that flush files and change their lengths.</summary>
internal static class StorageCalls
{
    public static void Register(CallTable table)
    {
        table.AddBlocking("fsync fdatasync", static call => NativeFiles.Of(call, call.A) switch
        {
            { File: HostedFile file } => FlushAsync(call, file),
            { Error: not 0 and var error } => new(-error),
            { File: null or MemoryFile or RealFile } => default,
            _ => new(-ErrorNumber.InvalidArgument),
        });
        table.AddBlocking("sync", static async call => Math.Max(0, await FlushAllAsync(call)));
        table.AddBlocking("syncfs", static call =>
            NativeFiles.Of(call, call.A).Error is var error and not 0 ? new(-error) : FlushAllAsync(call));
        table.AddBlocking("ftruncate", static call => NativeFiles.Of(call, call.A) is var target && target.Error != 0 ? new(-target.Error)
            : TruncateAsync(call, target.File));
        table.AddBlocking("truncate", TruncatePathAsync);
        table.AddBlocking("fallocate", AllocateAsync);

        // Hints. Not even sync_file_range makes anything durable.
        table.Add("fadvise64 readahead sync_file_range", static call => NativeFiles.Of(call, call.A) switch
        {
            { File: null or SeekableFile, Error: var error } => -error,
            _ => -ErrorNumber.NotSeekable,
        });
    }

    public static ValueTask<long> FlushAsync(SystemCall call, HostedFile file) =>
        NativeFiles.Of(call.Program).Views.RunAsync(file, () => call.Program.Files.Flush(file));

    private static ValueTask<long> FlushAllAsync(SystemCall call) =>
        NativeFiles.Of(call.Program).Views.StoreAll() is var error and not 0 ? new(-error) : call.RunAsync(call.Program.Files.FlushAll());

    private static ValueTask<long> TruncateAsync(SystemCall call, OpenFile? file) => file switch
    {
        HostedFile { Inode: not null, IsWritable: true } when call.B > SparseBytes.LengthMax => new(-ErrorNumber.FileTooLarge),
        HostedFile { Inode: { } inode } open => NativeFiles.Of(call.Program).Views.RunAsync(
            open, () => call.Program.Files.Truncate(open, call.B), (Math.Clamp(call.B, 0, inode.Visible.Length), long.MaxValue)),
        MemoryFile { IsWritable: true } memory => new(-memory.Resize(call.B)),
        _ => new(-ErrorNumber.InvalidArgument),
    };

    private static async ValueTask<long> TruncatePathAsync(SystemCall call)
    {
        Target target = NativeFiles.At(call, NativeFiles.WorkingFolder, call.A);
        (OpenFile? file, int error) = target.Error != 0 ? (null, target.Error)
            : await OpenCalls.OpenAsync(call.Program, target.Place, OpenFlags.WriteOnly, mode: 0);
        if (file is null)
        {
            return -error;
        }

        long result = await TruncateAsync(call, file);
        await file.ReleaseAsync();
        return result;
    }

    private static ValueTask<long> AllocateAsync(SystemCall call) => NativeFiles.Of(call, call.A).File switch
    {
        HostedFile open => NativeFiles.Of(call.Program).Views.RunAsync(
            open, () => call.Program.Files.Allocate(open, (int)call.B, call.C, call.D), (open.Inode?.Visible.Length ?? 0, long.MaxValue)),
        MemoryFile { IsWritable: true } memory => new(-(call.C < 0 || call.D <= 0 ? ErrorNumber.InvalidArgument
            : (int)call.B != 0 ? ErrorNumber.NotSupported
            : memory.Resize(Math.Max(memory.Status.Length, call.C + call.D)))),
        null or SeekableFile { IsWritable: false } => new(-ErrorNumber.BadDescriptor),
        SeekableFile => new(-ErrorNumber.NoDevice),
        _ => new(-ErrorNumber.NotSeekable),
    };
}
