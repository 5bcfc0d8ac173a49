// The steps that put assemblies under Coyote's control. Coyote's own rewriter does the main part. Before it, the copies
// of a user's assemblies get scheduling points and refusals. After it, Coyote's runtime is changed to reuse threads.

using System.Reflection;

namespace SimGraph.CoyoteRewriter;

/// <summary>Rewrites assemblies of a test project. Each method prints its errors as a build does, and returns the exit code.</summary>
/// <param name="output">The output folder of the project.</param>
/// <param name="files">The file names of the assemblies. The test assembly is last.</param>
internal sealed class Rewriting(string output, string[] files)
{
    private const string Runtime = "SimGraph.Runtime.dll";
    private const string Package = CoyoteModule.Package + ".dll";

    private readonly string _output = Path.TrimEndingDirectorySeparator(Path.GetFullPath(output));

    /// <summary>Writes rewritten copies to the folder from which <c>CoyoteTest</c> loads them.</summary>
    internal int MakeCopies()
    {
        string folder = Path.Join(_output, "coyote-rewritten");
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        if (Array.Find(files, file => !File.Exists(Path.Join(_output, file))) is { } missing)
        {
            return Fail($"there is no {missing} in {_output}; an item CoyoteAssembly takes the file name of an assembly in the output");
        }

        Directory.CreateDirectory(folder);
        HashSet<string> names = [.. files.Select(static file => Path.GetFileNameWithoutExtension(file))];
        using var package = new ModuleFile(Path.Join(_output, Package));
        var replaced = new ReplacedCalls(package.Module);
        var refusals = new Refusals(new AssemblyReview(names, except: []), replaced);
        foreach (string file in files)
        {
            using var copy = new ModuleFile(Path.Join(_output, file));

            // These two are written for Coyote, and their own races are not the user's concern.
            if (file is not (Package or Runtime))
            {
                SpanOverloads.ReplaceIn(copy.Module);
                ReplacedCalls.StoreValueTasks(copy.Module, RefusedForms.UnstoredValueTask(names));
                refusals.AddTo(copy.Module);
                SchedulingPoints.AddTo(copy.Module);
                replaced.ReplaceIn(copy.Module);
            }

            copy.Save(Path.Join(folder, file));
        }

        if (RunCoyote(folder, withFields: false, isStrict: false) != 0 || CoyoteModule.ChangeAll(folder, Console.Out) != 0)
        {
            return 1;
        }

        // Coyote copies this dependency of its own, but the test process has it already.
        File.Delete(Path.Join(folder, "Microsoft.ApplicationInsights.dll"));
        File.WriteAllLines(Path.Join(folder, "refused.txt"), refusals.Describe());
        File.WriteAllText(Path.Join(folder, "complete"), string.Empty);
        return 0;
    }

    /// <summary>Rewrites the assemblies in the output. Those that are rewritten already stay as they are.</summary>
    internal int Replace(bool withFields)
    {
        if (RunCoyote(_output, withFields, isStrict: true) != 0)
        {
            return 1;
        }

        foreach (string file in withFields ? files[..^1].Except([Package]) : [])
        {
            AccessHooks.AddTo(Path.Join(_output, file));
        }

        return CoyoteModule.ChangeAll(_output, Console.Out);
    }

    private static int Fail(string problem)
    {
        Console.WriteLine(
            $"SimGraph.Coyote: error FINE006: the assemblies cannot be rewritten for Coyote: {problem.ReplaceLineEndings(" ")}");
        return 1;
    }

    // A method that Coyote cannot resolve would crash the process when called. In the copies, a refusal precedes such a call.
    private int RunCoyote(string folder, bool withFields, bool isStrict)
    {
        try
        {
            string warnings = CoyoteEngine.Rewrite(folder, files, _output, withFields);
            return isStrict && warnings.Contains("Unable to resolve the ", StringComparison.Ordinal) ? Fail(warnings) : 0;
        }
        catch (TargetInvocationException exception)
        {
            return Fail($"{exception.InnerException!.GetType().Name}: {exception.InnerException.Message}");
        }
    }
}
