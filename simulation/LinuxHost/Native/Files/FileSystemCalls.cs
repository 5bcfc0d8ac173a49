using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Registers the system calls for files, folders and shared memory.</summary>
internal static class FileSystemCalls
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
        WatchCalls.Register(table);
        table.AddBlocking("flock", LockCalls.LockFileAsync);
    }

    public static ValueTask<long> RunAsync(this SystemCall call, FileOperation operation) => call.Program.Files.RunAsync(operation);
}
