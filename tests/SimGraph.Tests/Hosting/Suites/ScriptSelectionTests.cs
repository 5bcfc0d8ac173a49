using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class ScriptSelectionTests : IDisposable
{
    private readonly TemporaryFolder _repository = new();

    public ScriptSelectionTests()
    {
        Write("accounts/schema.sql", "CREATE TABLE accounts (id)");
        Write("shop/db/V1__tables.sql", "create\n  table orders (id)");
        Write("shop/db/V2__no_index.sql", "DROP INDEX one_order");
        Write("shop/db/V10__prices.SQL", "UPDATE orders SET price = 1");
        Write("shop/db/U2__no_index.sql", "CREATE INDEX one_order ON orders (id)");
        Write("shop/db/reset.sql", "DROP TABLE orders");
        Write("shop/db/rows.sql", "INSERT INTO orders VALUES (1)");
        Write("shop/db/V3__large.sql", new string(' ', 4 << 20));
    }

    public void Dispose() => _repository.Dispose();

    [Fact]
    public void Numbered_scripts_run_in_their_order_whatever_their_statements() => Assert.Equal(
        ["V1__tables.sql", "V2__no_index.sql", "V10__prices.SQL", "rows.sql"], Select(otherSetUp: null).Selected.Select(Path.GetFileName));

    [Theory]
    [InlineData("schema.sql: it uses only the nearest folder")]
    [InlineData("U2__no_index.sql: such a name")]
    [InlineData("reset.sql: a script without a number")]
    [InlineData("V3__large.sql: a script must be smaller than 4 MiB")]
    public void Each_other_script_is_named_with_its_reason(string expected) =>
        Assert.Single(Select(otherSetUp: null).Omissions, line => line.Contains(expected, StringComparison.Ordinal));

    [Theory]
    [InlineData("V4__add_cool_down_period.sql", true)]
    [InlineData("V4__add_cool_down.sql", true)]
    [InlineData("V4__undo_prices.sql", true)]
    [InlineData("cool_down_period.sql", true)]
    [InlineData("V2__no_index.down.sql", false)]
    [InlineData("V2_rollback_no_index.sql", false)]
    [InlineData("V2__no_index_rollback_script.sql", false)]
    [InlineData("V7__prices.down.pg.sql", false)]
    [InlineData("rollback_v7.sql", false)]
    [InlineData("prices_down.sql", false)]
    [InlineData("rollback.sql", false)]
    public void A_word_such_as_down_marks_only_a_script_that_has_no_version_of_its_own(string name, bool runs)
    {
        Write($"shop/db/{name}", "ALTER TABLE orders ADD pause");

        Assert.Equal(runs, Select(otherSetUp: null).Selected.Select(Path.GetFileName).Contains(name));
    }

    [Fact]
    public void A_folder_that_is_left_out_wholly_is_named_once()
    {
        ScriptSelection scripts = Select("the server runs them");

        Assert.Empty(scripts.Selected);
        Assert.Equal(
            "SimGraph does not run db/*.sql, ../accounts/schema.sql: the server runs them.",
            Assert.Single(scripts.Omissions).Replace('\\', '/'));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Only_a_service_without_a_model_takes_the_scripts_of_another(bool hasModel, int expected)
    {
        Write("accounts/src/Accounts.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        Write("shop/Shop.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");

        Assert.Equal(expected, Select(otherSetUp: null, "admin", hasModel).Selected.Length);
        Assert.Equal(4, Select(otherSetUp: null, "shop", hasModel).Selected.Length);
    }

    private ScriptSelection Select(string? otherSetUp, string project = "shop", bool hasModel = false) =>
        new([.. ProjectFiles.Below(_repository.Path)], Path.Join(_repository.Path, project), otherSetUp, hasModel);

    private void Write(string name, string text)
    {
        string path = Path.Join(_repository.Path, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}
