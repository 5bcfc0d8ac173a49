// A process for kill tests. It opens the storage components on real files, writes to them forever, and prints a line `NAME NUMBER` for each
// acknowledged write. It trusts the state that it recovers; the test that kills it verifies that state.

using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Tasks;
using SimGraph.StorageWriter;

if (args.Length != 1)
{
    Console.Error.WriteLine("usage: simgraph-storage-writer FOLDER");
    return 1;
}

var platform = new ProductionPlatform("writer", new SocketNetwork(), new FileSystemDisk(args[0]), NullLoggerFactory.Instance);
await using var scope = new TaskScope(platform.Tasks, "writer");
var report = new Report(Console.OpenStandardOutput());
report.WriteLine("started", 0);
ScopedTask[] writers =
[
    scope.Run("wal", stop => WalWriting.RunAsync(platform, scope, report, stop)),
    scope.Run("kv", stop => KeyValueWriting.RunAsync(platform, scope, report, stop)),
    scope.Run("audit", stop => AuditWriting.RunAsync(platform, scope, report, stop)),
];
foreach (ScopedTask writer in writers)
{
    await writer.Completion;
}

Console.Error.WriteLine(scope.FirstFailure);
return 2;
