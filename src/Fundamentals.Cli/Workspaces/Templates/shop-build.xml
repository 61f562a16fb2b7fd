<Project>
  <PropertyGroup>
    <TargetFramework>net11.0</TargetFramework>
    <RollForward>Major</RollForward>
    <Nullable>enable</Nullable>
    <ImplicitUsings>enable</ImplicitUsings>
    <!-- Restoring shouldn't wait for the advisory server. Remove this line if you turn the shop into a real service. -->
    <NuGetAudit>false</NuGetAudit>
    <!-- An employer's feed that is down or refuses the user mustn't stop a restore that doesn't need it. -->
    <RestoreIgnoreFailedSources>true</RestoreIgnoreFailedSources>
    <NoWarn>$(NoWarn);NU1801</NoWarn>
    <!-- Ignore any package list in the folders above, such as the course's own. -->
    <ImportDirectoryPackagesProps>false</ImportDirectoryPackagesProps>
    <!--
      A build in WSL or a container turns the backslashes in this list of outputs into slashes. The next build on
      Windows would then delete its own outputs as leftovers, so Windows keeps a separate list.
    -->
    <CleanFile Condition="'$(OS)' == 'Windows_NT'">$(MSBuildProjectFile).Windows.FileListAbsolute.txt</CleanFile>
  </PropertyGroup>
</Project>
