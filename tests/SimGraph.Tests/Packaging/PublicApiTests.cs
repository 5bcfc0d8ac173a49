using System.Xml.Linq;
using Xunit;

namespace SimGraph.Tests.Packaging;

/// <summary>The build checks the public API of each project that has a PublicAPI.Shipped.txt.</summary>
public sealed class PublicApiTests
{
    [Theory]
    [InlineData("system")]
    [InlineData("simulation")]
    public void Exactly_the_libraries_of_packages_are_checked(string part)
    {
        string[] projects =
        [
            .. Directory.GetDirectories(RepositoryFiles.Find(part)).Where(static folder => Path.GetFileName(folder) != "template")
                .SelectMany(static folder => Directory.GetFiles(folder, "*.csproj")),
        ];

        Assert.NotEmpty(projects);
        Assert.Equal(projects.Where(IsLibraryPackage), projects.Where(IsChecked));
    }

    private static bool IsChecked(string project) => Directory.GetParent(project)!.GetFiles("PublicAPI.Shipped.txt") is [_];

    private static bool IsLibraryPackage(string project) => Sets(project, "PackageId") && !Sets(project, "PackAsTool");

    private static bool Sets(string project, string property) => XDocument.Load(project).Descendants(property).Any();
}
