// Lists the planted defects and what is expected to find each. The index is a data file in the folder of the patches, so the author of a
// patch also records how it is found.

using System.Text.Json;

namespace SimGraph.Soak.Database;

/// <summary>The rows of <c>index.json</c> in a folder of patches, in file order. Rows and patches correspond one to one.</summary>
internal sealed class PlantedIndex
{
    public const string FileName = "index.json";
    public const string PatchEnding = ".patch";

    private PlantedIndex(IReadOnlyList<PlantedDefect> defects) => Defects = defects;

    public IReadOnlyList<PlantedDefect> Defects { get; }

    /// <exception cref="UsageException">The index is missing or damaged, or does not match the patches.</exception>
    public static PlantedIndex Load(string folder)
    {
        string path = Path.Combine(folder, FileName);
        try
        {
            PlantedDefect[] defects = JsonSerializer.Deserialize(File.ReadAllText(path), PlantedJson.Default.PlantedDefectArray) ?? [];
            string[] patches =
                [.. Directory.EnumerateFiles(folder, $"*{PatchEnding}").Select(file => Path.GetFileNameWithoutExtension(file)!)
                    .Order(StringComparer.Ordinal)];
            string? problem = ProblemIn(defects, patches);
            return problem is null ? new PlantedIndex(defects) : throw new UsageException($"{path}: {problem}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new UsageException($"the planted defects cannot be read: {exception.Message} ({path})");
        }
    }

    /// <summary>Selects defects by id (all its patches) or by patch name. Selects all defects if no name is given.</summary>
    /// <exception cref="UsageException">There is no such defect.</exception>
    public IReadOnlyList<PlantedDefect> Select(IReadOnlyList<string> names)
    {
        string? unknown = names.FirstOrDefault(name => !Defects.Any(defect => IsCalled(defect, name)));
        return unknown is not null
            ? throw new UsageException($"--only: there is no planted defect '{unknown}'; `simgraph-tools mutants --list` lists them")
            : [.. Defects.Where(defect => names.Count == 0 || names.Any(name => IsCalled(defect, name)))];
    }

    private static bool IsCalled(PlantedDefect defect, string name) =>
        string.Equals(defect.Id, name, StringComparison.OrdinalIgnoreCase)
            || string.Equals(defect.Patch, name, StringComparison.OrdinalIgnoreCase);

    private static string? ProblemIn(PlantedDefect[] defects, string[] patches)
    {
        foreach (PlantedDefect defect in defects)
        {
            if (string.IsNullOrWhiteSpace(defect.Title))
            {
                return $"'{defect.Patch}' has no title";
            }

            if (defect.Scenarios.Count > 0 == defect.Test is not null)
            {
                return $"'{defect.Patch}' needs either scenarios that explore it or the test that fails";
            }

            if (defect is { Case: not null, Test: null })
            {
                return $"'{defect.Patch}' has a case, but no test";
            }
        }

        string[] rows = [.. defects.Select(defect => defect.Patch)];
        string? twice = rows.GroupBy(row => row, StringComparer.Ordinal).FirstOrDefault(group => group.Count() > 1)?.Key;
        return twice is not null ? $"'{twice}' has two rows"
            : rows.Except(patches, StringComparer.Ordinal).FirstOrDefault() is { } lost ? $"'{lost}' has a row and no patch"
            : patches.Except(rows, StringComparer.Ordinal).FirstOrDefault() is { } unlisted ? $"'{unlisted}{PatchEnding}' has no row"
            : null;
    }
}
