using System.Xml.Linq;
using Mono.Cecil;
using Xunit;

namespace SimGraph.Tests.Packaging;

/// <summary>The build checks the public API of each project that has a PublicAPI.Shipped.txt.</summary>
public sealed class PublicApiTests
{
    [Theory]
    [InlineData("system")]
    [InlineData("simulation")]
    public void Each_assembly_with_public_types_is_checked(string part)
    {
        string[] projects =
        [
            .. Directory.GetDirectories(RepositoryFiles.Find(part)).Where(static folder => Path.GetFileName(folder) != "template")
                .SelectMany(static folder => Directory.GetFiles(folder, "*.csproj")),
        ];

        Assert.NotEmpty(projects);
        Assert.DoesNotContain(projects, static project => !IsChecked(project) && HasPublicTypes(project));
    }

    private static bool IsChecked(string project) => Directory.GetParent(project)!.GetFiles("PublicAPI.Shipped.txt") is [_];

    private static bool HasPublicTypes(string project)
    {
        string name = XDocument.Load(project).Descendants("AssemblyName").FirstOrDefault()?.Value
            ?? Path.GetFileNameWithoutExtension(project);
        using var module = ModuleDefinition.ReadModule(Path.Join(AppContext.BaseDirectory, $"{name}.dll"));

        // ASP.NET Core generates a public class Program.
        return module.Types.Any(static type => type is { IsPublic: true, FullName: not "Program" });
    }
}
