using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Patching;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Hooks;

public sealed class PostgresProviderTests
{
    [Theory]
    [InlineData("8.0.3", null, "PostgreSQL-8.0.0 and Npgsql-8.0.9.")]
    [InlineData("9.0.0", null, "PostgreSQL-9.0.2 and")]
    [InlineData("10.0.15+abc", "10.0.1", "PostgreSQL-10.0.3. Add")]
    [InlineData("11.0.1", null, "PostgreSQL-11.0.0 and Npgsql-11.0.0.")]
    [InlineData("10.0.0", "8.0.3", "Reference Npgsql 10")]
    [InlineData("7.0.5", null, "needs EF Core 8 to 11, not 7.0.5")]
    public void Without_a_provider_the_message_names_the_version_that_fits(string core, string? ownDriver, string expected)
    {
        using var folder = new TemporaryFolder();
        using var sqlServer = new FakeLibrary(SqlServerHooks.Provider, core, []);
        if (ownDriver is not null)
        {
            using var driver = new FakeLibrary("Npgsql", ownDriver, []);
            driver.Write(folder.Path);
        }

        var provider = new PostgresProvider(sqlServer.Write(folder.Path), folder.Path);

        Assert.Contains(expected, provider.FindObstacle(), StringComparison.Ordinal);
    }
}
