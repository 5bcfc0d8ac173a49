// A trait filter in the project files would be shorter, but xunit refuses to combine it with the user's --filter. Skipping the tests would
// print several lines for each.

using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace SimGraph.Tests.Tiers;

/// <summary>Discovers only the tests of the tiers that <c>SIMGRAPH_TESTS</c> selects.</summary>
public sealed class TieredTestFramework : XunitTestFramework
{
    protected override ITestFrameworkDiscoverer CreateDiscoverer(Assembly assembly) => new Discoverer(
        new XunitTestAssembly(assembly, configFilePath: null),
        TestTiers.Select(Environment.GetEnvironmentVariable(TestTiers.Variable), Environment.GetCommandLineArgs()));

    private sealed class Discoverer(IXunitTestAssembly assembly, TestTiers tiers) : XunitTestFrameworkDiscoverer(assembly)
    {
        protected override async ValueTask<bool> FindTestsForType(
            IXunitTestClass testClass, ITestFrameworkDiscoveryOptions discoveryOptions,
            Func<ITestCase, ValueTask<bool>> discoveryCallback) =>
            await base.FindTestsForType(testClass, discoveryOptions, async test => !IsSelected(test) || await discoveryCallback(test));

        private bool IsSelected(ITestCase test) => SlowAttribute.IsAmong(test.Traits) ? tiers.Slow : tiers.Quick;
    }
}
