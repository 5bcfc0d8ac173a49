using Xunit.Abstractions;

namespace SimGraph.TestRunner.XunitV2;

internal sealed class NoSourceInformation : ISourceInformationProvider
{
    public ISourceInformation? GetSourceInformation(ITestCase testCase) => null;

    public void Dispose()
    {
    }
}
