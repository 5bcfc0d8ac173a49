@echo off
rem Runs the tool of this clone, and builds it first if anything has changed. The script simgraph does the same on Linux and macOS.
setlocal DisableDelayedExpansion
set "SIMGRAPH_LAUNCHER=%~f0"
call :prepare < nul 1>&2
if errorlevel 1 exit /b 1
dotnet "%~dp0soak\bin\Release\net11.0\simgraph.dll" %*
exit /b %errorlevel%

:prepare
setlocal
pushd "%~dp0"
if errorlevel 1 exit /b 1
set "state=soak\obj\launcher"
if not exist %state% mkdir %state%
set "result="
if not exist %state% goto release
for /l %%n in (1,1,1200) do if not defined result call :try_update %%n 2> nul
:release
popd
if "%result%" == "ready" exit /b 0
if not defined result echo simgraph: cannot build, because %state% is locked or not writable
exit /b 1

rem Only one process at a time can redirect to the lock. Windows releases it even if that process is killed.
:try_update
call :update 2> %state%\lock
if defined result exit /b
if %1 == 2 echo Waiting for another build of simgraph.
ping -n 2 127.0.0.1 > nul
exit /b

:update
set "result=failed"
call :list_inputs > %state%\inputs
call :list_output > %state%\output
call :is_unchanged inputs
if not errorlevel 1 call :is_unchanged output
if not errorlevel 1 goto ready

rem This also fails if global.json accepts none of the installed SDKs.
dotnet --version > nul
if not %errorlevel% == 0 (
    echo simgraph: the .NET 11 SDK is not on the PATH. Get it from https://dotnet.microsoft.com/download/dotnet/11.0
    exit /b
)

rem Directory.Build.targets explains these settings.
set "DOTNET_TieredPGO=0"
set "DOTNET_EnableWriteXorExecute=0"
set "DOTNET_TC_CallCountThreshold=2000"
set "DOTNET_gcServer=0"
set "DOTNET_NOLOGO=1"

:build
echo Building simgraph. The first time, this takes a minute or two.
del %state%\output.built
copy /y %state%\inputs %state%\inputs.built > nul
dotnet build soak -c Release -maxCpuCount:1 -terminalLogger:off 2>&1
if not %errorlevel% == 0 (
    echo simgraph: the build has failed
    exit /b
)

rem Without a working robocopy, as under Wine, changes cannot be seen, so each start builds.
"%SystemRoot%\System32\find.exe" "global.json" %state%\inputs > nul
if errorlevel 1 goto ready
call :list_inputs > %state%\inputs
call :is_unchanged inputs
if errorlevel 1 (
    if "%result%" == "repeated" echo simgraph: files have changed during two builds in a row; run the command again
    if "%result%" == "repeated" exit /b
    set "result=repeated"
    goto build
)
call :list_output > %state%\output.built

:ready
set "result=ready"
exit /b

:is_unchanged
if not exist %state%\%1.built exit /b 1
fc /b %state%\%1 %state%\%1.built > nul
if %errorlevel% == 0 exit /b 0
exit /b 1

:list_inputs
dotnet --list-sdks
for %%f in (. tests) do call :list %%f Directory.* global.json
for %%f in (system simulation properties soak) do call :list %%f /s /xd bin obj artifacts TestResults node_modules /xf *.md
exit /b

:list_output
call :list soak\bin\Release\net11.0 /s
exit /b

rem With /l, robocopy copies nothing. It lists the path, size and time of each file, to the second; dir shows only minutes.
:list
for /f "tokens=1,*" %%a in ("%*") do robocopy %%a %state%\none %%b /l /fp /bytes /ts /ndl /njh /njs /r:0
exit /b
