using SimGraph.Replication.Node;
using SimGraph.Runtime.Tasks;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class FileChangesTests
{
    [Fact]
    public void The_failure_of_a_change_goes_to_its_caller_and_not_to_the_scope() => Assert.Null(Worlds.Run(1, static async (_, harness) =>
    {
        await using var scope = new TaskScope(harness.Tasks, "node");
        var failure = new IOException("the disk failed");
        Assert.Same(failure, await Record.ExceptionAsync(() => new FileChanges(scope).MakeAsync("change", _ => throw failure)));
        Assert.Null(scope.FirstFailure);
    }).Violation);
}
