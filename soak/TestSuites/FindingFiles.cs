using SimGraph.Hosting.Driver.Suites;

namespace SimGraph.Soak.TestSuites;

/// <summary>Names the files of one command, so that a path that it has printed always stands for the same cause.</summary>
internal sealed class FindingFiles(string folder)
{
    private readonly Dictionary<string, (string Assembly, string Signature)?> _causes = [];

    /// <summary>Returns a path without an extension, which the report may take for the same cause.</summary>
    public string Reserve(TestFinding finding)
    {
        string first = Path.Join(folder, TestPages.NameOf(finding));
        (string, string) cause = (finding.Assembly, finding.Result.Signature);
        string path = first;
        for (int number = 2; !_causes.TryAdd(path, cause) && _causes[path] != cause; number++)
        {
            path = $"{first}-{number}";
        }

        return path;
    }

    /// <summary>Returns a path that no later finding gets.</summary>
    public string Take(TestFinding finding)
    {
        string path = Reserve(finding);
        _causes[path] = null;
        return path;
    }
}
