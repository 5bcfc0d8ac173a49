using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.TestSuites;

/// <summary>Keeps the failures of tests on disk from the moment they are found until the report has its own recordings.</summary>
internal sealed class EarlyRecordings(string folder)
{
    private const int FilesMax = 1000;

    private readonly bool _createsFolder = !Path.Exists(folder);
    private readonly List<string> _paths = [];

    public void Save(TestFinding finding)
    {
        if (_paths.Count == FilesMax)
        {
            return;
        }

        try
        {
            string name = FindingFiles.NameOf(finding);
            _paths.Add(finding.Artifact!.SaveAs(Path.Join(folder, $"{name}-found{RunArtifact.Extension}")));
        }
        catch (Exception exception) when (exception is ArtifactException or ArgumentException)
        {
            // The report says that the folder cannot be written.
        }
    }

    public void Remove()
    {
        try
        {
            _paths.ForEach(File.Delete);
            if (_createsFolder && _paths.Count > 0)
            {
                Directory.Delete(folder);
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The folder stays if it has the files of the report.
        }
    }
}
