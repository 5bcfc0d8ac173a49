using SimGraph.Posix.Files;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class PrintedPathsTests
{
    [Theory]
    [InlineData("Content root path: /home/ann/my shop/api", "Content root path: ")]
    [InlineData("cannot read '/ci/a.json' (attempt 2)", "cannot read '' (attempt 2)")]
    [InlineData("from file:///ci/a.dll", "from file://")]
    [InlineData("3/4 of http://api/orders/1 in 6 / 2 s", "3/4 of http://api/orders/1 in 6 / 2 s")]
    public void The_hash_of_a_line_omits_only_its_full_paths(string line, string hashed) => Assert.Equal(hashed, PrintedPaths.Omit(line));
}
