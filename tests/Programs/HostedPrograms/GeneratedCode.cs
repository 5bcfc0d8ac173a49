using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.Loader;

namespace SimGraph.HostedPrograms;

internal static class GeneratedCode
{
    private const string Name = "Generated";

    /// <summary>Loads a new assembly, and prints an address that identifies the loaded copy of the program.</summary>
    /// <param name="way">Into the <c>default</c> context, a <c>separate</c> one, or one from which it is <c>resolved</c> by name.</param>
    public static int Load(string way)
    {
        var builder = new PersistedAssemblyBuilder(new AssemblyName(Name), typeof(object).Assembly);
        builder.DefineDynamicModule(Name).DefineType("Thing", TypeAttributes.Public).CreateType();
        using var image = new MemoryStream();
        builder.Save(image);
        image.Position = 0;

        AssemblyLoadContext context = way == "default" ? AssemblyLoadContext.Default : new AssemblyLoadContext(Name);
        Assembly generated = context.LoadFromStream(image);
        AppDomain.CurrentDomain.AssemblyResolve += (_, _) => generated;
        Console.WriteLine($"copy {typeof(GeneratedCode).TypeHandle.Value}");
        return way == "separate" || Assembly.Load(Name) == generated ? 0 : 1;
    }
}
