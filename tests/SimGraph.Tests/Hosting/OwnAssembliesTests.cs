using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class OwnAssembliesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-own-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("project", "portable", true)]
    [InlineData("project", "embedded", true)]
    [InlineData("project", "none", true)]
    [InlineData("package", "portable", false)]
    [InlineData("package", "embedded", false)]
    [InlineData("reference", "embedded", true)]
    [InlineData("reference", "none", false)]
    [InlineData("\"damaged", "portable", true)]
    [InlineData("\"damaged", "none", false)]
    public void The_manifest_decides_before_the_symbols(string kind, string symbols, bool isOwn)
    {
        using var module = ModuleDefinition.CreateModule("Shop.dll", ModuleKind.Dll);
        ISymbolWriterProvider? writer = symbols switch
        {
            "portable" => new PortablePdbWriterProvider(),
            "embedded" => new EmbeddedPortablePdbWriterProvider(),
            _ => null,
        };
        module.Write(Path.Join(_folder, "Shop.dll"), new WriterParameters { SymbolWriterProvider = writer });
        File.WriteAllText(Path.Join(_folder, "App.deps.json"), $$"""
            {
              "targets": { "net": { "Company.Shop/1.0": { "runtime": { "lib/Shop.dll": { } } } } },
              "libraries": { "Company.Shop/1.0": { "type": "{{kind}}" } }
            }
            """);

        Assert.Equal(isOwn ? ["Shop"] : [], OwnAssemblies.Of(Path.Join(_folder, "App.dll")));
    }
}
