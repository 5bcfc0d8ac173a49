using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Tests that share one private runtime: to create it takes longer than most of them.</summary>
[CollectionDefinition(Name)]
public sealed class PrivateRuntimeCollection : ICollectionFixture<PatchingFixture>
{
    public const string Name = "private runtime";
}
