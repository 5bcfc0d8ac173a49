using SimGraph.Checks;
using Xunit;

namespace SimGraph.Tests.Packaging;

public sealed class ChecksPackageTests
{
    [Fact]
    public void Outside_the_simulator_checks_neither_fail_nor_format_nor_allocate()
    {
        int evaluations = 0;
        CallAll();
        long before = GC.GetAllocatedBytesForCurrentThread();
        CallAll();
        Assert.Equal((0, 0), (GC.GetAllocatedBytesForCurrentThread() - before, evaluations));

        void CallAll()
        {
            Check.Always(false, "never");
            Check.Always(false, "never", $"evaluation {++evaluations}");
            Check.Sometimes(true, string.Empty);
            Check.Reachable("here");
        }
    }

    [Fact]
    public void The_package_has_no_dependencies() =>
        Assert.Equal("netstandard", Assert.Single(typeof(Check).Assembly.GetReferencedAssemblies()).Name);
}
