using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class SecretValuesTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(1200)]
    public void A_fresh_key_that_is_derived_from_a_secret_is_hidden_too(int number)
    {
        const string Secret = "hunter2-abc9";

        Assert.Equal("hunter '***'", new SecretValues([Secret]).HideWithVariants($"hunter '{RequestValues.Fresh(Secret, number)}'"));
    }

    [Theory]
    [InlineData("q=Made7up%2B%2fk%C3%A9y+%22x%27%269&a=%20", "q=***&a=%20")]
    [InlineData("""["Made7up\u002B\/k\u00E9y \"x\u0027\u00269"]""", """["***"]""")]
    [InlineData("""Made7up\\u002B/kéy \\\"x''&9""", "***")]
    [InlineData("<b>Made7up&#x2B;/k&#233;y &quot;x&#39;&amp;9</b>", "<b>***</b>")]
    [InlineData("'Made7up+/k...' and …up+/kéy \"x'&9", "'***...' and …***")]
    [InlineData("Made7up%2…", "***%2…")]
    [InlineData("it begins with shop_live_4Qx9Zt7b", "it begins with ***")]
    [InlineData("Basic YTpzaG9wX2xpdmVfNFF4OVp0N2JLMm1X", "Basic YTpz***")]
    [InlineData("postgres has shop_live_orders and shop_live_", "postgres has shop_live_orders and shop_live_")]
    public void An_escaped_or_shortened_secret_is_hidden(string text, string expected) =>
        Assert.Equal(expected, new SecretValues(["Made7up+/kéy \"x'&9", "shop_live_4Qx9Zt7bK2mW", "postgres"]).Hide(text));

    [Theory]
    [InlineData("appsettings.json", """{ /* why */ "Jwt": { "Key": "made\u0037up1x", "Issuer": "http://localhost:5001" }, }""")]
    [InlineData("appsettings.json", """{"ConnectionStrings":{"A":"Password=postgres","B":"cache,password=made7up1x,ssl=true"}}""")]
    [InlineData("appsettings.json", """{"Broker":"amqp://app:made%37up1x@localhost:5001"}""")]
    [InlineData("appsettings.json", """{"ApiKeys":["made7up1x"],"Queue":"orders2024"}""")]
    [InlineData("appsettings.json", """{"ApiKeys":{"Partner":"made7up1x"}}""")]
    [InlineData("appsettings.json", """{"Headers":[{"Key":"X-Api-Key","Value":"made7up1x"},{"Key":"orders2024","Value":"1"}]}""")]
    [InlineData("appsettings.json", """{"Chat":{"WebhookUrl":"http://localhost:5001/orders2024/made7up1x"}}""")]
    [InlineData("appsettings.json", """{"Malformed": {"Token": "made7up1x" """)]
    [InlineData("launchSettings.json", """{"profiles":{"a":{"commandLineArgs":"--api-key made7up1x"}}}""")]
    [InlineData("http-client.private.env.json", """{"dev":{"partner":"made7up1x","host":"http://localhost:5001"}}""")]
    [InlineData(".env.local", "export TOKEN='made7up1x' # why\r\nQUEUE=orders2024")]
    [InlineData("App.config", """<c><add key="ApiKey" value="made7up1x"/><add key="orders2024" value="1"/></c>""")]
    [InlineData("a.runsettings", "<RunSettings><TOKEN>made7up1x</TOKEN></RunSettings>")]
    [InlineData("pay.ini", "[Jwt]\r\nKey = made7up1x\r\nAudience=orders2024")]
    [InlineData("pay.yaml", "pay: { secret: made7up1x, queue: orders2024 }")]
    [InlineData("a.http", "@apiKey = made7up1x\nGET http://localhost:5001")]
    [InlineData("Pay__ApiKey", "made7up1x\n")]
    public void The_secrets_of_a_file_are_hidden_and_its_other_values_are_not(string name, string content)
    {
        const string Plain = "postgres http://localhost:5001 orders2024";
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, name);
        File.WriteAllText(path, content);

        Assert.True(SettingsPaths.MayHaveSettings(path));
        Assert.Equal($"a***b {Plain}", SecretValues.None.WithFiles(path).Hide($"amade7up1xb {Plain}"));
    }
}
