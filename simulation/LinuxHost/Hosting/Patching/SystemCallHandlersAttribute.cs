using System.Reflection;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// Lists the classes of system call handlers. Each of their public methods handles the P/Invokes whose entry point ends with <c>Native_</c>
/// plus the method's name, and takes the same arguments. It sets <c>real</c> to pass the call to the operating system.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class SystemCallHandlersAttribute(params Type[] classes) : Attribute
{
    public static SystemCallHandlersAttribute OfSimulator =>
        typeof(SystemCallHandlersAttribute).Assembly.GetCustomAttribute<SystemCallHandlersAttribute>()!;

    public Type[] Classes => classes;

    public IEnumerable<MethodInfo> Methods =>
        classes.SelectMany(static type => type.GetMethods(BindingFlags.Static | BindingFlags.Public | BindingFlags.DeclaredOnly));
}
