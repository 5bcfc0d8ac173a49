using SimGraph.Hosting;
using SimGraph.Hosting.Model.Images;
using SimGraph.Posix.Files;
using Xunit;

namespace SimGraph.Tests.Hosting.Images;

public sealed class RabbitMqImageTests : ImageTestBase
{
    [Theory]
    [InlineData("rabbitmq:4-management", "opt/erlang/lib/erlang/erts-15.2.7.4/", 1)]
    [InlineData("mirror.example:5000/team/rabbitmq", "usr/lib/erlang/erts-14.0/", 1)]
    [InlineData("rabbitmq:3.8", "usr/local/lib/erlang/erts-12.3/", 0)]
    [InlineData("rabbitmq-exporter", "usr/lib/erlang/erts-15.2/", 0)]
    public void OnlyARecentBrokerReceivesOptions(string name, string runtime, int variables)
    {
        ImageRoot root = Load(name, runtime, string.Empty).Services[^1].Program.Root!;

        Assert.Equal(variables, RabbitMqImage.DefaultsOf(root, ImageIndex.Load(Finder.Unpack(root))).Length);
    }

    [Theory]
    [InlineData("", "'broker' has only network faults")]
    [InlineData("unreliable: broker", "each restart of 'broker' costs")]
    public void ANoteExplainsItsFaults(string settings, string expected) =>
        Assert.Single(Load("rabbitmq", "a", settings).Notes, note => note.Contains(expected, StringComparison.Ordinal));

    private HostedSystem Load(string name, string files, string settings)
    {
        Write("x.tar", new TestImage(TestImage.Layer(files)) { Name = name }.Saved());
        return Folder.Load(
            $$"""services: { broker: { image: '{{name}}', x-simgraph: { archive: x.tar } } }""", $$"""x-simgraph: { {{settings}} }""");
    }
}
