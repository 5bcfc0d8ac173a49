using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Randomness;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Tests.Conformance;

/// <summary>Runs a test body on a real disk, in a temporary folder that is deleted afterwards.</summary>
internal static class RealDiskRun
{
    internal static void Run(Func<IPlatform, Task> body)
    {
        string root = Path.Combine(Path.GetTempPath(), $"simgraph-disk-{Guid.NewGuid():N}");
        try
        {
            // This cannot deadlock: xunit has no synchronization context here, and the body's tasks run on the thread pool.
#pragma warning disable VSTHRD002 // Conformance tests are synchronous, because simulated runs are.
            Task.Run(() => body(new DiskPlatform(new FileSystemDisk(root)))).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    private sealed class DiskPlatform(IDisk disk) : IPlatform
    {
        public string MachineName => "real";

        public TimeProvider Clock => TimeProvider.System;

        public INetwork Network => throw new NotSupportedException("the disk suite uses no network");

        public IMessageSockets Messaging { get; } = new NoMessageSockets();

        public IDisk Disk { get; } = disk;

        public ITaskHost Tasks => throw new NotSupportedException("the disk suite starts no tasks");

        public IRandomSource Random => throw new NotSupportedException("the disk suite draws no numbers");

        public IProbes Probes { get; } = new NoProbes();

        public ILoggerFactory Logging => throw new NotSupportedException("the disk suite logs nothing");

        public INameResolver Names => throw new NotSupportedException("the disk suite resolves no names");
    }
}
