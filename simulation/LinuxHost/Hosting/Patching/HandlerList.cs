using Mono.Cecil;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Patching;

/// <summary>The compiled system call handlers. Their names and signatures determine what is patched.</summary>
internal sealed class HandlerList : IDisposable
{
    private readonly ModuleDefinition _module;
    private readonly IAssemblyResolver _resolver;
    private readonly SortedDictionary<string, MethodDefinition> _byName = new(StringComparer.Ordinal);

    private HandlerList(ModuleDefinition module, IAssemblyResolver resolver)
    {
        _module = module;
        _resolver = resolver;
    }

    public IReadOnlyCollection<string> Names => _byName.Keys;

    /// <summary>One line per handler, which changes whenever the handler's binary signature changes.</summary>
    public IEnumerable<string> Signatures => _byName.Values.Select(handler => $"{handler.Name}({CallShape.OfHandler(handler)})");

    /// <param name="types">The classes whose public static methods are the handlers, all in one assembly.</param>
    /// <param name="framework">The folder of the shared framework.</param>
    public static HandlerList Read(Type[] types, string framework)
    {
        string assembly = types[0].Assembly.Location;
        IAssemblyResolver resolver = FrameworkFolder.Resolve(framework, Path.GetDirectoryName(assembly)!);
        ModuleDefinition module = ModuleDefinition.ReadModule(assembly, new ReaderParameters { AssemblyResolver = resolver });
        var list = new HandlerList(module, resolver);
        IEnumerable<MethodDefinition> methods = types.SelectMany(type => module.GetType(type.FullName!.Replace('+', '/')).Methods);
        foreach (MethodDefinition method in methods.Where(method => method.IsPublic && method.IsStatic))
        {
            if (method.Parameters.LastOrDefault()?.ParameterType is not ByReferenceType { ElementType.MetadataType: MetadataType.Boolean })
            {
                throw new PrivateRuntimeException($"The handler {method.Name} needs 'ref bool real' as its last parameter.");
            }

            if (!list._byName.TryAdd(method.Name, method))
            {
                throw new PrivateRuntimeException($"There are two handlers with the name {method.Name}.");
            }
        }

        return list;
    }

    public MethodDefinition? Find(string name) => _byName.GetValueOrDefault(name);

    public void Dispose()
    {
        _module.Dispose();
        _resolver.Dispose();
    }
}
