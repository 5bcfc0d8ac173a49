using System.Reflection;
using SimGraph.Regression;
using SimGraph.Tests.Layers;
using Xunit;

namespace SimGraph.Tests.Regression;

/// <summary>The rules of ArchitectureTests for this package, which the quick tests do not build.</summary>
public sealed class PackageTests
{
    private static readonly Assembly Package = typeof(Trials).Assembly;

    [Fact]
    public void It_references_only_version_8_of_dotnet_and_its_libraries() =>
        Assert.DoesNotContain(Package.GetReferencedAssemblies(), static used => used.Version != new Version(8, 0, 0, 0));

    // Such a type would be ambiguous in a project that also references SimGraph.Simulation.
    [Fact]
    public void No_type_of_the_shared_sources_is_public() =>
        Assert.DoesNotContain(Package.ExportedTypes, static type => type.Namespace != typeof(Trials).Namespace);

    [Fact]
    public void No_static_field_can_change() => Assert.Empty(
        from type in Package.DefinedTypes
        where !type.FullName!.Contains('<', StringComparison.Ordinal)
        from member in type.DeclaredFields
        where member is { IsStatic: true, IsInitOnly: false, IsLiteral: false }
        select $"{type.Name}.{member.Name}");

    [Fact]
    public void Folders_form_no_cycle()
    {
        TypeUse[] uses = TypeUse.AllIn("simulation/Regression", "SimGraph.Regression");
        string cycles = string.Join('\n', new FolderGraph(uses, []).Cycles);

        Assert.NotEmpty(uses);
        Assert.True(cycles is [], cycles);
    }
}
