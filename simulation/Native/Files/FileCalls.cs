using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Registers the system calls for files, folders and shared memory.</summary>
internal static class FileCalls
{
    public static void Register(CallTable table)
    {
        OpenCalls.Register(table);
        NameCalls.Register(table);
        FolderCalls.Register(table);
        FileStatusCalls.Register(table);
        AttributeCalls.Register(table);
        TransferCalls.Register(table);
        StorageCalls.Register(table);
        MappingCalls.Register(table);
        SegmentCalls.Register(table);
        table.AddBlocking("flock", LockCalls.LockFileAsync);

        // As on an older kernel, programs fall back to other calls.
        table.Add("openat2 copy_file_range", static _ => -ErrorNumber.NotImplemented);
        table.Add("sendfile", static _ => -ErrorNumber.InvalidArgument);
    }

    public static ValueTask<long> RunAsync(this SystemCall call, FileOperation operation) => call.Program.Files.RunAsync(operation);
}
