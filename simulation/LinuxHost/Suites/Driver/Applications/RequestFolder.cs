using System.Security.Cryptography;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Rules.Generation;

namespace SimGraph.Hosting.Suites.Driver.Applications;

// A file beside the folder lists a checksum of each generated file. Only a file that still has its checksum is replaced or removed, and
// only such a file is no test of the user. So nothing that a person has written or edited is lost, whatever --artifacts says.
/// <summary>The folder of the generated <c>.http</c> files.</summary>
internal sealed class RequestFolder(string path)
{
    private string ListPath => $"{path}.sha256";

    /// <summary>Returns the full paths of the user's files in and below a folder.</summary>
    public static IEnumerable<string> KeptIn(string folder) => ProjectFiles.Below(folder)
        .Where(static file => Path.GetExtension(file).ToUpperInvariant() is ".HTTP" or ".REST")
        .GroupBy(static file => Path.GetDirectoryName(file)!)
            .SelectMany(static files => files.Except(new RequestFolder(files.Key).Unchanged()));

    /// <summary>Replaces the files of an earlier command. Returns the path of each by its name.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public Dictionary<string, string> Write(IEnumerable<GeneratedFile> files)
    {
        Directory.CreateDirectory(path);
        Array.ForEach(Unchanged(), File.Delete);
        File.Delete(ListPath);
        Dictionary<string, string> paths = [];
        foreach (GeneratedFile file in files)
        {
            string name = file.Name;
            while (Path.Exists(paths[file.Name] = Path.Join(path, $"{name}.http")))
            {
                name += ".new";
            }

            File.WriteAllText(paths[file.Name], file.Text);
            File.AppendAllLines(ListPath, [LineOf(paths[file.Name])]);
        }

        return paths;
    }

    private static string LineOf(string file) =>
        $"{Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file)))}  {Path.GetFileName(file)}";

    private string[] Unchanged()
    {
        string[] listed = File.Exists(ListPath) ? File.ReadAllLines(ListPath) : [];
        return listed is [] ? [] : Array.FindAll(Directory.GetFiles(path, "*.http"), file => listed.Contains(LineOf(file)));
    }
}
