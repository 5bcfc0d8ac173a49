using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>A test that has no result when the campaign ends.</summary>
/// <param name="Assembly">The file name of the test assembly, without its extension.</param>
/// <param name="Test">The test.</param>
/// <param name="IsSlow">Whether it was set aside. Otherwise it was not reached.</param>
internal sealed record UnfinishedTest(string Assembly, TestMethod Test, bool IsSlow);
