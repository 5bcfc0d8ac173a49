using Xunit.Abstractions;

namespace SimGraph.TestRunner.XunitV2;

/// <summary>A test class with only some of its methods.</summary>
internal sealed class SelectedType(IReflectionTypeInfo inner, HashSet<string> methods) : IReflectionTypeInfo
{
    public Type Type => inner.Type;

    public IAssemblyInfo Assembly => inner.Assembly;

    public ITypeInfo BaseType => inner.BaseType;

    public IEnumerable<ITypeInfo> Interfaces => inner.Interfaces;

    public bool IsAbstract => inner.IsAbstract;

    public bool IsGenericParameter => inner.IsGenericParameter;

    public bool IsGenericType => inner.IsGenericType;

    public bool IsSealed => inner.IsSealed;

    public bool IsValueType => inner.IsValueType;

    public string Name => inner.Name;

    public IEnumerable<IAttributeInfo> GetCustomAttributes(string assemblyQualifiedAttributeTypeName) =>
        inner.GetCustomAttributes(assemblyQualifiedAttributeTypeName);

    public IEnumerable<ITypeInfo> GetGenericArguments() => inner.GetGenericArguments();

    public IMethodInfo GetMethod(string methodName, bool includePrivateMethod) => inner.GetMethod(methodName, includePrivateMethod);

    public IEnumerable<IMethodInfo> GetMethods(bool includePrivateMethods) =>
        inner.GetMethods(includePrivateMethods).Where(method => methods.Contains(method.Name));

    public override string? ToString() => inner.ToString();
}
