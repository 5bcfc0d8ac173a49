using SimGraph.Hosting;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the sample's Compose files. Their scripted fault does not depend on what a seed draws.</summary>
public sealed class CheckoutSampleTests(PatchingFixture fixture)
{
    [Fact]
    public async Task A_lost_answer_charges_twice_without_an_idempotency_key()
    {
        var failure = await Assert.ThrowsAsync<HostedViolationException>(() => RunAsync("lost-answer.yaml", "bugs/idempotency.yaml"));
        Assert.Matches(@"'order-charged-once' does not hold on audit: order \d+ has 2 charges", failure.Message);
    }

    [Fact, Nightly("hosting")]
    public async Task The_repaired_shop_charges_once_after_a_lost_answer()
    {
        string output = await RunAsync("lost-answer.yaml");
        Assert.Contains("The customer must try again", output, StringComparison.Ordinal);
        Assert.Contains("20 orders, 20 charges, 20 parcels", output, StringComparison.Ordinal);
    }

    private Task<string> RunAsync(params string[] overrides)
    {
        string folder = RepositoryFiles.Find("simulation", "samples", "Checkout");
        HostedSystem system = HostedSystem.Load([.. overrides.Prepend("compose.yaml").Select(file => Path.Join(folder, file))]);
        return new HostedWorld(system with { Services = [.. system.Services.Select(Prebuilt)] })
        {
            Runtime = fixture.Runtime,
            RunLimit = RealTime.NoTimeout,
        }.RunAsync(seed: 1, TestContext.Current.CancellationToken);
    }

    // The projects are built with these tests. A second replica and an upgrade would only cost time here.
    private static HostedService Prebuilt(HostedService service)
    {
        string project = Path.GetRelativePath(RepositoryFiles.Find(), Path.GetDirectoryName(service.Program.Path)!);
        string assembly = BuiltPrograms.Of(project, Path.GetFileNameWithoutExtension(service.Program.Path));
        return service with { Program = service.Program with { Path = assembly }, Replicas = 1, Upgrade = null };
    }
}
