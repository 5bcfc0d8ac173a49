// The steps that put assemblies under Coyote's control. The copies of a user's assemblies only get hooks, because they run on a patched
// .NET. The database's tests run on Coyote's models, so its own rewriter changes them. In both cases, Coyote's runtime is changed last.

using System.Reflection;
using Microsoft.Coyote;
using Microsoft.Coyote.Rewriting;
using Mono.Cecil;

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
        try
        {
            WriteCopies(folder);
        }
        catch (Exception exception) when (exception is AssemblyResolutionException or BadImageFormatException or NotSupportedException)
        {
            return Fail($"{exception.GetType().Name}: {exception.Message}");
        }

        if (CoyoteModule.ChangeAll(folder, Console.Out) != 0)
        {
            return 1;
        }

        File.WriteAllText(Path.Join(folder, "complete"), string.Empty);
        return 0;
    }

    /// <summary>Rewrites the assemblies in the output. Those that are rewritten already stay as they are.</summary>
    internal int Replace(bool withFields)
    {
        if (RunCoyote(withFields) != 0)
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

    // RewritingEngine.IsAssemblyRewritten looks for this attribute.
    private static void MarkAsRewritten(ModuleDefinition module)
    {
        Type mark = typeof(RewritingSignatureAttribute);
        var version = new CustomAttributeArgument(module.TypeSystem.String, $"{mark.Assembly.GetName().Version}");
        if (!module.Assembly.CustomAttributes.Any(attribute => attribute.AttributeType.FullName == mark.FullName))
        {
            MethodReference constructor = module.ImportReference(mark.GetConstructors().Single());
            module.Assembly.CustomAttributes.Add(new CustomAttribute(constructor) { ConstructorArguments = { version, version } });
        }
    }

    private void WriteCopies(string folder)
    {
        string[] coyote = [typeof(RewritingEngine).Assembly.Location, typeof(Configuration).Assembly.Location];
        Array.ForEach(coyote, file => File.Copy(file, Path.Join(folder, Path.GetFileName(file))));
        using var package = new ModuleFile(Path.Join(_output, Package));
        using var models = new ModuleFile(coyote[0]);
        var former = new FormerCalls(package.Module, models.Module);
        foreach (string file in files)
        {
            using var copy = new ModuleFile(Path.Join(_output, file));
            bool isOfUser = file is not (Package or Runtime);
            if (isOfUser)
            {
                SchedulingPoints.AddTo(copy.Module, new OtherUses(files));
            }
            else
            {
                SchedulingPoints.AddHiddenTo(copy.Module);
            }

            if (file != Package)
            {
                EndHooks.TrackTasks(copy.Module);
            }

            EndHooks.GuardHandlers(copy.Module);
            former.AddTo(copy.Module, isOfUser);
            MarkAsRewritten(copy.Module);
            copy.Save(Path.Join(folder, file));
        }
    }

    // A method that Coyote cannot resolve would crash the process when called.
    private int RunCoyote(bool withFields)
    {
        try
        {
            string warnings = CoyoteEngine.Rewrite(_output, files, withFields);
            return warnings.Contains("Unable to resolve the ", StringComparison.Ordinal) ? Fail(warnings) : 0;
        }
        catch (TargetInvocationException exception)
        {
            return Fail($"{exception.InnerException!.GetType().Name}: {exception.InnerException.Message}");
        }
    }
}
