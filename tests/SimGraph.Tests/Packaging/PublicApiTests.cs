// The public API of a package is a promise to external users. It is checked in as text, so that every change is visible in review and none
// happens by accident.

using System.Reflection;
using PublicApiGenerator;
using Xunit;

namespace SimGraph.Tests.Packaging;

/// <summary>Compares the public API of each package with its PublicApi.txt. Set UPDATE_GOLDEN=1 to regenerate the files.</summary>
public sealed class PublicApiTests
{
    [Theory]
    [InlineData("SimGraph.Runtime", "system/Runtime")]
    [InlineData("SimGraph.Simulation", "simulation/Core")]
    [InlineData("SimGraph.Checks", "simulation/Checks")]
    [InlineData("SimGraph.Hosting", "simulation/Hosting")]
    public void The_public_api_matches_the_accepted_one(string package, string folder)
    {
        string actual = Assembly.Load(package).GeneratePublicApi(new ApiGeneratorOptions { IncludeAssemblyAttributes = false })
            .ReplaceLineEndings("\n").Trim() + "\n";
        string file = Path.Join(RepositoryFiles.Find(folder.Split('/')), "PublicApi.txt");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            File.WriteAllText(file, actual);
        }

        string accepted = File.Exists(file) ? File.ReadAllText(file).ReplaceLineEndings("\n") : string.Empty;
        Assert.True(actual == accepted, Explain(package, $"{folder}/PublicApi.txt", accepted, actual));
    }

    [Fact]
    public void A_difference_is_reported_with_its_declaring_type()
    {
        const string Accepted =
            "namespace N\n{\n    public class A\n    {\n        public int Old { get; }\n    }\n    public class B\n    {\n    }\n}\n";
        string message = Explain("P", "F", Accepted, Accepted.Replace("int Old", "long Old", StringComparison.Ordinal));
        Assert.Contains(
            "- public class A: public int Old { get; }\n+ public class A: public long Old { get; }\n", message, StringComparison.Ordinal);
        Assert.DoesNotContain("class B", message, StringComparison.Ordinal);
    }

    private static string Explain(string package, string file, string accepted, string actual)
    {
        List<string> before = Members(accepted);
        List<string> after = Members(actual);
        IEnumerable<string> removed = before.Except(after).Select(member => $"- {member}\n");
        IEnumerable<string> added = after.Except(before).Select(member => $"+ {member}\n");
        return $"The public API of {package} differs from {file}:\n{string.Concat(removed.Concat(added))}"
            + "Removed or changed members break programs that use the package. To accept the change, run this test with "
            + "UPDATE_GOLDEN=1 and commit the file.";
    }

    /// <summary>Returns the lines of the API, with each member prefixed by its declaring type.</summary>
    private static List<string> Members(string api)
    {
        const string TypeIndent = "    ";
        const string MemberIndent = "        ";
        string type = string.Empty;
        var members = new List<string>();
        foreach (string line in api.Split('\n').Where(line => line.Trim() is not ("" or "{" or "}")))
        {
            bool isMember = line.StartsWith(MemberIndent, StringComparison.Ordinal);
            type = isMember ? type : line.StartsWith(TypeIndent, StringComparison.Ordinal) ? line.Trim() : string.Empty;
            members.Add(isMember ? $"{type}: {line.Trim()}" : line.Trim());
        }

        return members;
    }
}
