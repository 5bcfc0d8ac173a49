using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>The virtual file system of a run gives SQLite the results of its own.</summary>
[LinuxOnly("the real results are those of Linux")]
public sealed class SqliteSequenceTests
{
    [Fact]
    public void Random_statements_give_the_results_of_real_files() => Sequence.Compare<SqliteSequence>(count: 150);
}
